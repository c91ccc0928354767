import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { localizeBuiltInName } from '#content';
import type { Account, World } from '#domain';
import { domainAdministratorGroups, domainAdministratorGroupsOf } from '#domain/selectors';
import { translate } from '#i18n';
import { CheckBox, GroupBox, TextField, useRetainedState } from '#ui';
import { CommandSheet, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { createDraft, type Draft } from '../shared/draft.ts';
import { buildMembershipCommands } from '../shared/member-changes.ts';
import { MemberEditor } from '../shared/member-editor.tsx';
import { getRejectionMessage } from '../shared/reason-text.ts';
import {
  type AccountFields,
  buildAccountCommands,
  getAccountFields,
  getMailAddress,
} from './account-fields.ts';
import { createMembershipCommandFactory, normalizeGroupName } from './memberships.ts';
import { PasswordOptionFields } from './password-options.tsx';
import { validatePasswordPage } from './user-form.ts';

export interface AccountPropertiesProps extends ConsoleDialogProps {
  readonly account: Account;
  readonly world: World;
}

/** A user account's property sheet, which edits its display name, account options and groups (L-47). */
export function AccountProperties({ account, world, commands, onClose }: AccountPropertiesProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const [edits, setEdits] = useRetainedState<Partial<AccountFields>>('account.edits', {});
  const draft = createDraft<AccountFields>({ ...getAccountFields(account), ...edits }, (patch) =>
    setEdits({ ...edits, ...patch }),
  );
  const accountChanges = buildAccountCommands(account, edits);
  const before = domainAdministratorGroupsOf(account);
  const [groups, setGroups] = useRetainedState<readonly string[]>('account.groups', before);
  const groupChanges = buildMembershipCommands(before, groups, createMembershipCommandFactory(account.name));
  const changes = [...accountChanges, ...groupChanges];
  const result = commands.query(accountChanges[0] ?? { type: 'setUserProperties', name: account.name });
  const hasConflict = accountChanges.length > 0 && validatePasswordPage(draft.fields) !== null;
  const page = { world, account, ...draft };
  return (
    <CommandSheet
      title={t('users.properties.title', { name: account.displayName || account.name })}
      hasApply
      validation="onSubmit"
      problem={changes.length === 0 ? '' : getRejectionMessage(result)}
      problemOnSubmit={hasConflict ? t('users.problem.mustChangeAndNeverExpires') : ''}
      commands={commands}
      changes={changes}
      onApplied={() => setEdits({})}
      onClose={onClose}
      tabs={[
        { id: 'general', label: t('users.properties.general'), content: <GeneralPage {...page} /> },
        { id: 'account', label: t('users.properties.account'), content: <AccountPage {...page} /> },
        {
          id: 'memberOf',
          label: t('users.properties.memberOf'),
          content: (
            <MemberEditor
              label={t('users.properties.groups')}
              before={before}
              members={groups}
              onChange={setGroups}
              choices={domainAdministratorGroups}
              normalizeName={normalizeGroupName}
              formatName={(name) => localizeBuiltInName(name, translate)}
              commandOf={createMembershipCommandFactory(account.name)}
              commands={commands}
            />
          ),
        },
      ]}
    />
  );
}

interface AccountPageProps extends Draft<AccountFields> {
  readonly world: World;
  readonly account: Account;
}

function GeneralPage({ world, account, bind }: AccountPageProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const { mailbox } = account;
  return (
    <div className="k-stack">
      <TextField label={t('users.properties.displayName')} {...bind('displayName')} />
      {mailbox === undefined ? null : (
        <>
          <TextField label={t('users.mailbox.address')} value={getMailAddress(world, account)} isReadOnly />
          <TextField
            label={t('users.mailbox.homeServer')}
            value={world.entities.evs[mailbox.server]?.name ?? ''}
            isReadOnly
          />
          {mailbox.hasAddress ? null : <p>{t('users.mailbox.noAddress')}</p>}
        </>
      )}
    </div>
  );
}

function AccountPage({ world, account, bindCheckBox }: AccountPageProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  return (
    <div className="k-stack">
      <TextField
        label={t('users.properties.logonName')}
        value={`${account.name}@${world.directory.domain}`}
        isReadOnly
      />
      <CheckBox
        {...bindCheckBox('locked')}
        isDisabled={account.locked !== true}
        reason={t('users.properties.notLocked')}
      >
        {t('users.properties.locked')}
      </CheckBox>
      <GroupBox label={t('users.properties.options')}>
        <PasswordOptionFields bindCheckBox={bindCheckBox} />
        <CheckBox {...bindCheckBox('disabled')}>{t('users.properties.disabled')}</CheckBox>
      </GroupBox>
    </div>
  );
}
