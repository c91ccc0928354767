import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { UserRight, World } from '#domain';
import { localAdministratorsGroup, sameName } from '#domain/selectors';
import { useRetainedState } from '#ui';
import { CommandSheet, type ConsoleDialogProps } from './command-dialogs.tsx';
import { buildMembershipCommands, type MembershipCommandFactory } from './member-changes.ts';
import { MemberEditor } from './member-editor.tsx';
import { formatPrincipal, listAccountsAndAdminGroups, toStoredPrincipalName } from './principals.ts';
import { warningTexts } from './reason-text.ts';
import { WarningList } from './warning-list.tsx';

export interface UserRightSheetProps extends ConsoleDialogProps {
  readonly world: World;
  readonly right: UserRight;
  readonly tabLabel: string;
  /** The accounts and groups that currently have the right. */
  readonly before: readonly string[];
  /** Groups to suggest in addition to the accounts and administrator groups. */
  readonly extraGroups?: readonly string[];
  /** An explanation to show below the list. */
  readonly note?: string | undefined;
  readonly commandOf: MembershipCommandFactory;
}

/** The property sheet for editing who has a user right, on a computer (L-48) or in a policy (O-19). */
export function UserRightSheet(props: UserRightSheetProps): ReactNode {
  const { world, right, before, extraGroups = [], note, commandOf, commands, onClose } = props;
  const { t } = useTranslation(['consoles-windows', 'values']);
  const [holders, setHolders] = useRetainedState('userRight.holders', before);
  const changes = buildMembershipCommands(before, holders, commandOf);
  const warnings = changes.flatMap((command) => warningTexts(commands.query(command)));
  const normalizeName = (typed: string) => {
    const name = toStoredPrincipalName(world, typed);
    return extraGroups.find((group) => sameName(group, name)) ?? name;
  };
  const content = (
    <div className="k-stack">
      <MemberEditor
        label={t(`values:userRight.${right}`)}
        before={before}
        members={holders}
        onChange={setHolders}
        choices={[localAdministratorsGroup, ...listAccountsAndAdminGroups(world), ...extraGroups]}
        normalizeName={normalizeName}
        formatName={(name) => formatPrincipal(world, name)}
        commandOf={commandOf}
        commands={commands}
      />
      {note === undefined || warnings.length > 0 ? null : <p>{note}</p>}
      <WarningList texts={warnings} />
    </div>
  );
  return (
    <CommandSheet
      title={t('properties.of', { name: t(`values:userRight.${right}`) })}
      hasApply
      validation="onSubmit"
      icon="key"
      changes={changes}
      commands={commands}
      onClose={onClose}
      tabs={[{ id: 'setting', label: props.tabLabel, content }]}
    />
  );
}
