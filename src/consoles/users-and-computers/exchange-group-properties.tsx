import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExchangeGroup, World } from '#domain';
import { listExchangeGroupMembers } from '#domain/selectors';
import { CommandSheet, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { buildMembershipCommands } from '../shared/member-changes.ts';
import { MemberEditor } from '../shared/member-editor.tsx';
import {
  createExchangeGroupCommandFactory,
  listExchangeGroupCandidates,
  normalizeExchangeGroupMember,
} from './memberships.ts';

export interface ExchangeGroupPropertiesProps extends ConsoleDialogProps {
  readonly world: World;
  readonly group: ExchangeGroup;
}

/** The property sheet that edits the members of an Exchange group (O-30, O-31). */
export function ExchangeGroupProperties({ world, group, ...sheet }: ExchangeGroupPropertiesProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const before = listExchangeGroupMembers(world, group);
  const [members, setMembers] = useState(before);
  const choices = listExchangeGroupCandidates(world, group);
  const commandOf = createExchangeGroupCommandFactory(group);
  const content = (
    <div className="k-stack">
      <MemberEditor
        label={t('members.label')}
        before={before}
        members={members}
        onChange={setMembers}
        choices={choices}
        normalizeName={(typed) => normalizeExchangeGroupMember(choices, typed)}
        formatName={(name) => name}
        iconOf={(name) => (name === 'Exchange Domain Servers' ? 'users' : 'computer')}
        commandOf={commandOf}
        commands={sheet.commands}
      />
      <p>{t('users.group.restart')}</p>
    </div>
  );
  return (
    <CommandSheet
      {...sheet}
      title={t('properties.of', { name: group })}
      hasApply
      validation="onSubmit"
      icon="users"
      changes={buildMembershipCommands(before, members, commandOf)}
      tabs={[{ id: 'members', label: t('users.group.members'), content }]}
    />
  );
}
