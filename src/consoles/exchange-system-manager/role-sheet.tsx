import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command, World } from '#domain';
import {
  findEvsHoldingRole,
  listExchangeVirtualServers,
  publicStoreOf,
  routingGroupMembers,
} from '#domain/selectors';
import { Select, TextField } from '#ui';
import { CommandSheet, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import type { ManagerDialogRequest } from './manager-menu.ts';
import type { TreeLocation } from './tree-location.ts';
import { RejectionOrWarnings } from './warning-notes.tsx';

/** The roles that one server performs for the others and that can be reassigned (E-68). */
export const transferableRoles = [
  'recipientUpdate',
  'bridgehead',
  'postmaster',
  'replicas',
] as const satisfies readonly ManagerDialogRequest['kind'][];

export type TransferableRole = (typeof transferableRoles)[number];

export interface TransferRoleSheetProps extends ConsoleDialogProps {
  readonly kind: TransferableRole;
  readonly place: TreeLocation;
  readonly world: World;
  readonly node: string;
}

/**
 * Moves the Recipient Update Service, bridgehead role, postmaster mailbox or public folder replicas to
 * another server (E-68).
 */
export function TransferRoleSheet({
  kind,
  place,
  world,
  node,
  commands,
  onClose,
}: TransferRoleSheetProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const role = kind === 'replicas' ? 'publicFolders' : kind;
  const currentHolder = findEvsHoldingRole(world, role, place.routingGroup)?.name ?? '';
  const offered = listCandidateServers(world, kind, place);
  const [server, setServer] = useState(() => offered.find((name) => name !== currentHolder) ?? currentHolder);
  const command: Command =
    kind === 'replicas'
      ? { type: 'moveReplicas', node, server: currentHolder, toServer: server }
      : { type: 'setServerRole', node, role: kind, server };
  const isChanged = server !== currentHolder;
  const result = commands.query(command);
  return (
    <CommandSheet
      title={t(`roles.title.${kind}`, { routingGroup: place.routingGroup })}
      width={30}
      commands={commands}
      changes={isChanged ? [command] : []}
      onClose={onClose}
      tabs={[
        {
          id: 'general',
          label: t('general'),
          content: (
            <div className="k-stack">
              <TextField label={t('roles.now')} labelPlacement="side" value={currentHolder} isReadOnly />
              <Select
                label={t('roles.server')}
                value={server}
                onChange={setServer}
                options={offered.map((name) => ({ id: name, label: name }))}
              />
              <p className="k-note">{t(`roles.note.${kind}`)}</p>
              <RejectionOrWarnings result={result} isShown={isChanged} />
            </div>
          ),
        },
      ]}
    />
  );
}

/** Lists the candidate servers for a role. The engine validates the selection. */
function listCandidateServers(
  world: World,
  kind: TransferableRole,
  { routingGroup }: TreeLocation,
): readonly string[] {
  const servers =
    kind === 'bridgehead' ? routingGroupMembers(world, routingGroup) : listExchangeVirtualServers(world);
  return servers
    .filter((evs) => kind !== 'replicas' || publicStoreOf(evs) !== undefined)
    .map(({ name }) => name);
}
