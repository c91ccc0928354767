import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { localizeBuiltInName } from '#content';
import type { Account, CommandOf } from '#domain';
import { domainAdministratorGroups, domainAdministratorGroupsOf } from '#domain/selectors';
import { translate } from '#i18n';
import { GroupBox, MessageBox, PropertySheet, TextField } from '#ui';
import { buildMembershipCommands, submitUntilRejected } from '../shared/member-changes.ts';
import { MemberEditor } from '../shared/member-editor.tsx';
import { getRejectionMessage } from '../shared/reason-text.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { createMembershipCommandFactory, normalizeGroupName } from './memberships.ts';
import { PasswordOptionFields } from './password-options.tsx';
import { validatePasswordPage } from './user-form.ts';

export interface AccountPropertiesProps {
  readonly account: Account;
  readonly domain: string;
  readonly commands: CommandRunner;
  readonly onClose: () => void;
}

type Fields = Required<
  Omit<CommandOf<'setUserProperties'>, 'type' | 'name' | 'from' | 'disabled' | 'locked'>
>;

/** A user account's property sheet, which edits its display name, password options and groups (L-47). */
export function AccountProperties({ account, domain, commands, onClose }: AccountPropertiesProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const { displayName, mustChangePassword, passwordNeverExpires } = account;
  const [fields, setFields] = useState<Fields>({ displayName, mustChangePassword, passwordNeverExpires });
  const [isProblem, setProblem] = useState(false);
  const change = (patch: Partial<Fields>) => setFields({ ...fields, ...patch });
  const command = { type: 'setUserProperties' as const, name: account.name, ...fields };
  const before = domainAdministratorGroupsOf(account);
  const [groups, setGroups] = useState<readonly string[]>(before);
  const groupChanges = buildMembershipCommands(before, groups, createMembershipCommandFactory(account.name));
  const isAccountChanged =
    fields.displayName !== displayName ||
    fields.mustChangePassword !== mustChangePassword ||
    fields.passwordNeverExpires !== passwordNeverExpires;
  const isChanged = isAccountChanged || groupChanges.length > 0;
  const verdict = commands.query(command);
  const title = t('users.properties.title', { name: displayName || account.name });
  const apply = (): boolean => {
    if (isAccountChanged && validatePasswordPage(fields) !== null) {
      setProblem(true);
      return false;
    }
    return submitUntilRejected(commands, [...(isAccountChanged ? [command] : []), ...groupChanges]);
  };
  return (
    <>
      <PropertySheet
        title={title}
        onOk={() => apply() && onClose()}
        onCancel={onClose}
        onApply={apply}
        canApply={isChanged}
        canOk={verdict.ok || !isChanged}
        blockedReason={getRejectionMessage(verdict)}
        tabs={[
          {
            id: 'general',
            label: t('users.properties.general'),
            content: (
              <TextField
                label={t('users.properties.displayName')}
                value={fields.displayName}
                onChange={(text) => change({ displayName: text })}
              />
            ),
          },
          {
            id: 'account',
            label: t('users.properties.account'),
            content: <AccountPage name={`${account.name}@${domain}`} fields={fields} change={change} />,
          },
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
  readonly name: string;
  readonly fields: Fields;
  readonly change: (patch: Partial<Fields>) => void;
}

function AccountPage({ name, fields, change }: AccountPageProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  return (
    <div className="k-stack">
      <TextField label={t('users.properties.logonName')} value={name} isReadOnly />
      <GroupBox label={t('users.properties.options')}>
        <PasswordOptionFields options={fields} change={change} />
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
