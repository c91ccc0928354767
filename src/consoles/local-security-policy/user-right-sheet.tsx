import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ComputerNode, UserRight, World } from '#domain';
import { listUserRightHolders, localAdministratorsGroup } from '#domain/selectors';
import { Icon, PropertySheet } from '#ui';
import { buildMembershipCommands, submitUntilRejected } from '../shared/member-changes.ts';
import { MemberEditor } from '../shared/member-editor.tsx';
import { formatPrincipal, listAccountsAndAdminGroups, toStoredPrincipalName } from '../shared/principals.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { createUserRightCommandFactory } from './user-rights.ts';

export interface UserRightSheetProps {
  readonly world: World;
  readonly computer: ComputerNode;
  readonly right: UserRight;
  readonly commands: CommandRunner;
  readonly onClose: () => void;
}

/** The property sheet for editing which accounts have a user right on this computer (L-48). */
export function UserRightSheet({
  world,
  computer,
  right,
  commands,
  onClose,
}: UserRightSheetProps): ReactNode {
  const { t } = useTranslation(['consoles-windows', 'values']);
  const before = listUserRightHolders(world, computer, right);
  const [holders, setHolders] = useState(before);
  const commandOf = createUserRightCommandFactory(computer.name, right);
  const changes = buildMembershipCommands(before, holders, commandOf);
  const apply = () => submitUntilRejected(commands, changes);
  return (
    <PropertySheet
      title={t('properties.of', { name: t(`values:userRight.${right}`) })}
      icon={<Icon name="key" />}
      onOk={() => apply() && onClose()}
      onApply={apply}
      canApply={changes.length > 0}
      onCancel={onClose}
      tabs={[
        {
          id: 'setting',
          label: t('policy.setting'),
          content: (
            <MemberEditor
              label={t(`values:userRight.${right}`)}
              before={before}
              members={holders}
              onChange={setHolders}
              choices={[localAdministratorsGroup, ...listAccountsAndAdminGroups(world)]}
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
