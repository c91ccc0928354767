import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findSystemAttendant } from '../exchange-resources.ts';
import { assignServerRole } from '../role-changes.ts';
import type { AssignableRole } from '../server-roles.ts';
import { assignableRoles, findEvsHoldingRole, routingGroupHasConnector } from '../server-roles.ts';
import { checkServerManageable, getEvsByName } from './exchange-support.ts';

export interface SetServerRole {
  readonly type: 'setServerRole';
  readonly node: string;
  readonly role: AssignableRole;
  readonly server: string;
}

/**
 * Assigns a role to a server: routing group master, bridgehead, Recipient Update Service host or postmaster
 * mailbox host (E-68).
 */
export const setServerRole: CommandSpec<SetServerRole> = {
  type: 'setServerRole',
  schema: () => z.strictObject({ node: z.string(), role: z.enum(assignableRoles), server: z.string() }),
  query: (world, { node, role, server }) =>
    runChecks([
      () => checkServerManageable(world, node, server),
      () => {
        const evs = getEvsByName(world, server);
        const { routingGroup } = evs;
        const lacksConnector = role === 'bridgehead' && !routingGroupHasConnector(world, routingGroup);
        return (
          rejectIf(findSystemAttendant(world, evs) === undefined, 'role.onlyObject', { server }) ??
          rejectIf(lacksConnector, 'role.noConnector', { routingGroup }) ??
          rejectIf(findEvsHoldingRole(world, role, routingGroup)?.id === evs.id, 'role.alreadyHeld', {
            server,
          })
        );
      },
    ]),
  execute(tx, { role, server }) {
    const evs = getEvsByName(tx.world, server);
    assignServerRole(tx, role, evs);
    tx.emit('server.roleTaken', evs.id, { server: evs.name, serverRole: role });
  },
};
