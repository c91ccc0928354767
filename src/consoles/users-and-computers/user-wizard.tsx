import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { rows } from '#domain/selectors';
import { CheckBox, MessageBox, PasswordField, Select, TextField, Wizard, type WizardPage } from '#ui';
import type { ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { createDraft, type Draft } from '../shared/draft.ts';
import { translateReason } from '../shared/reason-text.ts';
import { useCommandWizard } from '../shared/use-command-wizard.tsx';
import { PasswordOptionFields } from './password-options.tsx';
import {
  changeUserForm,
  getPreWindows2000Name,
  type UserForm,
  type UserFormProblem,
  validatePasswordPage,
  validateUserNames,
} from './user-form.ts';
import { initialUserWizardState, type NewUserPageId, newUserWizardSpec } from './user-wizard-model.ts';

export interface UserWizardProps extends ConsoleDialogProps {
  readonly world: World;
}

/** The New Object - User wizard, which creates a domain account (L-47). */
export function UserWizard({ world, commands, onClose }: UserWizardProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const servers = rows(world, 'evs').map(({ name }) => name);
  const firstServer = servers[0] ?? null;
  const wizard = useCommandWizard(
    newUserWizardSpec,
    () => ({
      ...initialUserWizardState,
      fields: { ...initialUserWizardState.fields, mailbox: firstServer },
    }),
    () => 'password',
    commands,
  );
  const [problem, setProblem] = useState('');
  const { fields } = wizard.draft;
  const draft = createDraft(fields, (patch) => wizard.draft.change(changeUserForm(fields, patch)));
  const validateOnNext = (id: NewUserPageId, formError: UserFormProblem | null) => () => {
    const rejection = wizard.validatePage(id);
    if (formError !== null) setProblem(t(`users.problem.${formError}`));
    else if (rejection !== null) setProblem(translateReason(rejection));
    return formError === null && rejection === null;
  };
  const { domain, netbiosName } = world.directory;
  const names = validateUserNames(fields);
  const subtitle = t('users.wizard.createIn', { path: `${domain}/Users` });
  const pages: readonly WizardPage<NewUserPageId>[] = [
    {
      id: 'names',
      title: t('users.wizard.namesPage'),
      content: <NamesPage {...draft} domain={domain} netbiosName={netbiosName} />,
      canNext: names === null,
      nextDisabledReason: names === null ? undefined : t(`users.problem.${names}`),
      onNext: validateOnNext('names', null),
    },
    {
      id: 'password',
      title: t('users.wizard.passwordPage'),
      content: <PasswordPage {...draft} />,
      onNext: validateOnNext('password', validatePasswordPage(fields)),
    },
    // Exchange adds this page to the wizard (O-63).
    {
      id: 'mailbox',
      title: t('users.mailbox.page'),
      isSkipped: servers.length === 0,
      content: (
        <div className="k-stack">
          <CheckBox
            isChecked={fields.mailbox !== null}
            onChange={(isOn) => draft.change({ mailbox: isOn ? firstServer : null })}
          >
            {t('users.mailbox.create')}
          </CheckBox>
          <TextField
            label={t('users.mailbox.alias')}
            value={fields.logonName.trim()}
            isReadOnly
            isDisabled={fields.mailbox === null}
          />
          <Select
            label={t('users.mailbox.server')}
            options={servers.map((name) => ({ id: name, label: name }))}
            value={fields.mailbox ?? firstServer}
            onChange={(mailbox) => draft.change({ mailbox })}
            isDisabled={fields.mailbox === null}
          />
        </div>
      ),
    },
    {
      id: 'summary',
      title: t('users.wizard.summaryPage'),
      content: <SummaryPage fields={fields} domain={domain} />,
    },
  ];
  return (
    <>
      <Wizard
        title={t('users.wizard.title')}
        pages={pages.map((page) => ({ ...page, subtitle }))}
        pageId={wizard.page}
        onPageChange={wizard.goTo}
        onFinish={() => wizard.submit() && onClose()}
        onCancel={onClose}
      />
      {problem === '' ? null : (
        <MessageBox kind="warning" title={t('users.title')} onAnswer={() => setProblem('')}>
          {problem}
        </MessageBox>
      )}
    </>
  );
}

interface NamesPageProps extends Draft<UserForm> {
  readonly domain: string;
  readonly netbiosName: string;
}

function NamesPage({ domain, netbiosName, fields, bind }: NamesPageProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  return (
    <div className="k-stack">
      <TextField
        label={t('users.wizard.firstName')}
        labelPlacement="side"
        {...bind('firstName')}
        shouldFocus
      />
      <TextField
        label={t('users.wizard.initials')}
        labelPlacement="side"
        {...bind('initials')}
        maxLength={6}
      />
      <TextField label={t('users.wizard.lastName')} labelPlacement="side" {...bind('lastName')} />
      <TextField label={t('users.wizard.fullName')} labelPlacement="side" {...bind('fullName')} />
      <div className="k-pair">
        <TextField label={t('users.wizard.logonName')} {...bind('logonName')} />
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

function PasswordPage({ bind, bindCheckBox }: Draft<UserForm>): ReactNode {
  const { t } = useTranslation('consoles-windows');
  return (
    <div className="k-stack">
      <PasswordField
        label={t('users.wizard.password')}
        labelPlacement="side"
        {...bind('password')}
        shouldFocus
      />
      <PasswordField label={t('users.wizard.confirm')} labelPlacement="side" {...bind('confirmation')} />
      <PasswordOptionFields bindCheckBox={bindCheckBox} />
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
