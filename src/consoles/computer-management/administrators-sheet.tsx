import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { localizeBuiltInName } from '#content';
import type { ComputerNode, World } from '#domain';
import { localAdministrators, localAdministratorsGroup } from '#domain/selectors';
import { translate } from '#i18n';
import { CommandSheet, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { buildMembershipCommands } from '../shared/member-changes.ts';
import { MemberEditor } from '../shared/member-editor.tsx';
import { formatPrincipal, listAccountsAndAdminGroups, toStoredPrincipalName } from '../shared/principals.ts';
import { createAdminMembershipCommandBuilder } from './local-groups.ts';

export interface AdministratorsSheetProps extends ConsoleDialogProps {
  readonly world: World;
  readonly computer: ComputerNode;
}

/** The property sheet for editing the members of the local Administrators group (L-47, E-35). */
export function AdministratorsSheet({
  world,
  computer,
  commands,
  onClose,
}: AdministratorsSheetProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const before = localAdministrators(world, computer);
  const [members, setMembers] = useState(before);
  const commandOf = createAdminMembershipCommandBuilder(computer.name);
  return (
    <CommandSheet
      title={t('properties.of', { name: localizeBuiltInName(localAdministratorsGroup, translate) })}
      icon="users"
      hasApply
      validation="onSubmit"
      commands={commands}
      changes={buildMembershipCommands(before, members, commandOf)}
      onClose={onClose}
      tabs={[
        {
          id: 'general',
          label: t('users.properties.general'),
          content: (
            <MemberEditor
              label={t('members.label')}
              before={before}
              members={members}
              onChange={setMembers}
              choices={listAccountsAndAdminGroups(world)}
              normalizeName={(typed) => toStoredPrincipalName(world, typed)}
              formatName={(name) => formatPrincipal(world, name)}
              commandOf={commandOf}
              commands={commands}
            />
          ),
        },
      ]}
    />
  );
}
