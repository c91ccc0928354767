import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { localizeBuiltInName } from '#content';
import type { Account, World } from '#domain';
import { domainAdministratorGroups, domainAdministratorGroupsOf } from '#domain/selectors';
import { translate } from '#i18n';
import { CheckBox, GroupBox, MessageBox, PropertySheet, TextField } from '#ui';
import { buildMembershipCommands, submitUntilRejected } from '../shared/member-changes.ts';
import { MemberEditor } from '../shared/member-editor.tsx';
import { getRejectionMessage } from '../shared/reason-text.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import {
  type AccountFields,
  buildAccountCommands,
  getAccountFields,
  getMailAddress,
} from './account-fields.ts';
import { createMembershipCommandFactory, normalizeGroupName } from './memberships.ts';
import { PasswordOptionFields } from './password-options.tsx';
import { validatePasswordPage } from './user-form.ts';

export interface AccountPropertiesProps {
  readonly account: Account;
  readonly world: World;
  readonly commands: CommandRunner;
  readonly onClose: () => void;
}

/** A user account's property sheet, which edits its display name, account options and groups (L-47). */
export function AccountProperties({ account, world, commands, onClose }: AccountPropertiesProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const [edits, setEdits] = useState<Partial<AccountFields>>({});
  const [isProblem, setProblem] = useState(false);
  const change = (patch: Partial<AccountFields>) => setEdits({ ...edits, ...patch });
  const fields = { ...getAccountFields(account), ...edits };
  const accountChanges = buildAccountCommands(account, edits);
  const before = domainAdministratorGroupsOf(account);
  const [groups, setGroups] = useState<readonly string[]>(before);
  const groupChanges = buildMembershipCommands(before, groups, createMembershipCommandFactory(account.name));
  const changes = [...accountChanges, ...groupChanges];
  const verdict = commands.query(accountChanges[0] ?? { type: 'setUserProperties', name: account.name });
  const title = t('users.properties.title', { name: account.displayName || account.name });
  const apply = (): boolean => {
    if (accountChanges.length > 0 && validatePasswordPage(fields) !== null) {
      setProblem(true);
      return false;
    }
    const isSaved = submitUntilRejected(commands, changes);
    if (isSaved) setEdits({});
    return isSaved;
  };
  const page = { world, account, fields, change };
  return (
    <>
      <PropertySheet
        title={title}
        onOk={() => apply() && onClose()}
        onCancel={onClose}
        onApply={apply}
        canApply={changes.length > 0}
        canOk={verdict.ok || changes.length === 0}
        blockedReason={getRejectionMessage(verdict)}
        tabs={[
          { id: 'general', label: t('users.properties.general'), content: <GeneralPage {...page} /> },
          { id: 'account', label: t('users.properties.account'), content: <AccountPage {...page} /> },
          {
            id: 'memberOf',
            label: t('users.properties.memberOf'),
            content: (
              <MemberOfPage account={account} groups={groups} onChange={setGroups} commands={commands} />
            ),
          },
        ]}
      />
      {isProblem ? (
        <MessageBox kind="warning" title={title} onAnswer={() => setProblem(false)}>
          {t('users.problem.mustChangeAndNeverExpires')}
        </MessageBox>
      ) : null}
    </>
  );
}

interface AccountPageProps {
  readonly world: World;
  readonly account: Account;
  readonly fields: AccountFields;
  readonly change: (patch: Partial<AccountFields>) => void;
}

function GeneralPage({ world, account, fields, change }: AccountPageProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const { mailbox } = account;
  return (
    <div className="k-stack">
      <TextField
        label={t('users.properties.displayName')}
        value={fields.displayName}
        onChange={(displayName) => change({ displayName })}
      />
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

function AccountPage({ world, account, fields, change }: AccountPageProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  return (
    <div className="k-stack">
      <TextField
        label={t('users.properties.logonName')}
        value={`${account.name}@${world.directory.domain}`}
        isReadOnly
      />
      <CheckBox
        isChecked={fields.locked}
        onChange={(locked) => change({ locked })}
        isDisabled={account.locked !== true}
        reason={t('users.properties.notLocked')}
      >
        {t('users.properties.locked')}
      </CheckBox>
      <GroupBox label={t('users.properties.options')}>
        <PasswordOptionFields options={fields} change={change} />
        <CheckBox isChecked={fields.disabled} onChange={(disabled) => change({ disabled })}>
          {t('users.properties.disabled')}
        </CheckBox>
      </GroupBox>
    </div>
  );
}

interface MemberOfPageProps {
  readonly account: Account;
  readonly groups: readonly string[];
  readonly onChange: (groups: readonly string[]) => void;
  readonly commands: CommandRunner;
}

/** The Member Of tab, which edits the account's membership in administrative groups (E-35, E-39b). */
function MemberOfPage({ account, groups, onChange, commands }: MemberOfPageProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  return (
    <MemberEditor
      label={t('users.properties.groups')}
      before={domainAdministratorGroupsOf(account)}
      members={groups}
      onChange={onChange}
      choices={domainAdministratorGroups}
      normalizeName={normalizeGroupName}
      formatName={(name) => localizeBuiltInName(name, translate)}
      commandOf={createMembershipCommandFactory(account.name)}
      commands={commands}
    />
  );
}
