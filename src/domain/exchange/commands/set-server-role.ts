import { z } from 'zod/mini';
import { judge, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { attendantOf } from '../exchange-resources.ts';
import { giveRole } from '../role-changes.ts';
import type { GivenRole } from '../server-roles.ts';
import { givenRoles, hasConnector, roleHolder } from '../server-roles.ts';
import { managedServer, theServer } from './exchange-support.ts';

export interface SetServerRole {
  readonly type: 'setServerRole';
  readonly node: string;
  readonly role: GivenRole;
  readonly server: string;
}

/**
 * Assigns a role to a server: routing group master, bridgehead, Recipient Update Service host or postmaster
 * mailbox host (E-68).
 */
export const setServerRole: CommandSpec<SetServerRole> = {
  type: 'setServerRole',
  schema: () => z.strictObject({ node: z.string(), role: z.enum(givenRoles), server: z.string() }),
  place: 'Exchange System Manager ▸ Routing Groups ▸ Members ▸ Set as Master; Recipients ▸ Properties',
  query: (world, { node, role, server }) =>
    judge([
      () => managedServer(world, node, server),
      () => {
        const evs = theServer(world, server);
        const { routingGroup } = evs;
        const isAlone = role === 'bridgehead' && !hasConnector(world, routingGroup);
        return (
          refuseIf(attendantOf(world, evs) === undefined, 'role.onlyObject', { server }) ??
          refuseIf(isAlone, 'role.noConnector', { routingGroup }) ??
          refuseIf(roleHolder(world, role, routingGroup)?.id === evs.id, 'role.alreadyHeld', { server })
        );
      },
    ]),
  execute(tx, { role, server }) {
    const evs = theServer(tx.world, server);
    giveRole(tx, role, evs);
    tx.emit('server.roleTaken', evs.id, { server: evs.name, serverRole: role });
  },
};
