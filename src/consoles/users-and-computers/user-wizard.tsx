import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { rows } from '#domain/selectors';
import { MessageBox, PasswordField, TextField, Wizard, type WizardPage } from '#ui';
import { translateReason } from '../shared/reason-text.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { useWizardMachine } from '../shared/use-wizard-machine.ts';
import { MailboxPage } from './mailbox-page.tsx';
import { PasswordOptionFields } from './password-options.tsx';
import {
  buildCreateUserCommand,
  changeUserForm,
  getPreWindows2000Name,
  type UserForm,
  type UserFormProblem,
  validatePasswordPage,
  validateUserNames,
} from './user-form.ts';
import { initialUserWizardState, type NewUserPageId, newUserWizardSpec } from './user-wizard-model.ts';

export interface UserWizardProps {
  readonly world: World;
  readonly commands: CommandRunner;
  readonly onClose: () => void;
}

/** The New Object - User wizard, which creates a domain account (L-47). */
export function UserWizard({ world, commands, onClose }: UserWizardProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const servers = rows(world, 'evs').map(({ name }) => name);
  const wizard = useWizardMachine(
    newUserWizardSpec,
    () => ({
      ...initialUserWizardState,
      fields: { ...initialUserWizardState.fields, mailbox: servers[0] ?? null },
    }),
    () => 'password',
    commands.query,
  );
  const [problem, setProblem] = useState<Problem | null>(null);
  const { fields } = wizard;
  const change = (patch: Partial<UserForm>) => wizard.change(changeUserForm(fields, patch));
  const validateOnNext = (id: NewUserPageId, formError: UserFormProblem | null) => () => {
    const rejection = wizard.validatePage(id);
    if (formError !== null) setProblem({ formError });
    else if (rejection !== null) setProblem({ rejection });
    return formError === null && rejection === null;
  };
  const pages = usePages({ fields, change, validateOnNext, world, servers });
  return (
    <>
      <Wizard
        title={t('users.wizard.title')}
        pages={pages}
        pageId={wizard.page}
        onPageChange={(page) => wizard.goTo(page as NewUserPageId)}
        onFinish={() => {
          if (commands.submit(buildCreateUserCommand(fields)).ok) onClose();
        }}
        onCancel={onClose}
      />
      {problem === null ? null : (
        <MessageBox kind="warning" title={t('users.title')} onAnswer={() => setProblem(null)}>
          {'formError' in problem
            ? t(`users.problem.${problem.formError}`)
            : translateReason(problem.rejection)}
        </MessageBox>
      )}
    </>
  );
}

interface PagesInput extends PageProps {
  readonly world: World;
  readonly servers: readonly string[];
  readonly validateOnNext: (id: NewUserPageId, formError: UserFormProblem | null) => () => boolean;
}

function usePages({ fields, change, validateOnNext, world, servers }: PagesInput): readonly WizardPage[] {
  const { t } = useTranslation('consoles-windows');
  const { domain, netbiosName } = world.directory;
  const names = validateUserNames(fields);
  const pages: readonly WizardPage[] = [
    {
      id: 'names',
      title: t('users.wizard.namesPage'),
      content: <NamesPage fields={fields} change={change} domain={domain} netbiosName={netbiosName} />,
      canNext: names === null,
      nextDisabledReason: names === null ? undefined : t(`users.problem.${names}`),
      onNext: validateOnNext('names', null),
    },
    {
      id: 'password',
      title: t('users.wizard.passwordPage'),
      content: <PasswordPage fields={fields} change={change} />,
      onNext: validateOnNext('password', validatePasswordPage(fields)),
    },
    {
      id: 'mailbox',
      title: t('users.mailbox.page'),
      content: (
        <MailboxPage
          alias={fields.logonName.trim()}
          servers={servers}
          server={fields.mailbox}
          onChange={(mailbox) => change({ mailbox })}
        />
      ),
    },
    {
      id: 'summary',
      title: t('users.wizard.summaryPage'),
      content: <SummaryPage fields={fields} domain={domain} />,
    },
  ];
  const subtitle = t('users.wizard.createIn', { path: `${domain}/Users` });
  return pages
    .filter(({ id }) => id !== 'mailbox' || servers.length > 0)
    .map((page) => ({ ...page, subtitle }));
}

/** An error that blocks Next, from either form validation or the engine. */
type Problem =
  | { readonly formError: UserFormProblem }
  | { readonly rejection: Parameters<typeof translateReason>[0] };

interface PageProps {
  readonly fields: UserForm;
  readonly change: (patch: Partial<UserForm>) => void;
}

interface NamesPageProps extends PageProps {
  readonly domain: string;
  readonly netbiosName: string;
}

function NamesPage({ fields, change, domain, netbiosName }: NamesPageProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  return (
    <div className="k-stack">
      <TextField
        label={t('users.wizard.firstName')}
        labelPlacement="side"
        value={fields.firstName}
        onChange={(firstName) => change({ firstName })}
        shouldFocus
      />
      <TextField
        label={t('users.wizard.initials')}
        labelPlacement="side"
        value={fields.initials}
        onChange={(initials) => change({ initials })}
        maxLength={6}
      />
      <TextField
        label={t('users.wizard.lastName')}
        labelPlacement="side"
        value={fields.lastName}
        onChange={(lastName) => change({ lastName })}
      />
      <TextField
        label={t('users.wizard.fullName')}
        labelPlacement="side"
        value={fields.fullName}
        onChange={(fullName) => change({ fullName })}
      />
      <div className="k-pair">
        <TextField
          label={t('users.wizard.logonName')}
          value={fields.logonName}
          onChange={(logonName) => change({ logonName })}
        />
        <span className="k-pair-suffix">{t('users.wizard.logonSuffix', { domain })}</span>
      </div>
      <TextField
        label={t('users.wizard.oldLogonName')}
        value={`${netbiosName}\\${getPreWindows2000Name(fields)}`}
        isReadOnly
      />
    </div>
  );
}

function PasswordPage({ fields, change }: PageProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  return (
    <div className="k-stack">
      <PasswordField
        label={t('users.wizard.password')}
        labelPlacement="side"
        value={fields.password}
        onChange={(password) => change({ password })}
        shouldFocus
      />
      <PasswordField
        label={t('users.wizard.confirm')}
        labelPlacement="side"
        value={fields.confirmation}
        onChange={(confirmation) => change({ confirmation })}
      />
      <PasswordOptionFields options={fields} change={change} />
    </div>
  );
}

function SummaryPage({ fields, domain }: { fields: UserForm; domain: string }): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const name = fields.logonName.trim();
  return (
    <div className="k-stack">
      <p>{t('users.wizard.summary')}</p>
      <ul className="k-summary">
        <li>{t('users.wizard.summaryFullName', { name: fields.fullName })}</li>
        <li>{t('users.wizard.summaryLogonName', { name, domain })}</li>
        {fields.mustChangePassword ? <li>{t('users.wizard.mustChange')}</li> : null}
        {fields.passwordNeverExpires ? <li>{t('users.wizard.neverExpires')}</li> : null}
        {fields.mailbox === null ? null : <li>{t('users.mailbox.summary', { server: fields.mailbox })}</li>}
      </ul>
    </div>
  );
}
