import { getResourceByName } from '../../cluster/commands/cluster-checks.ts';
import { removeWithDependents } from '../../cluster/resources/resource-removal.ts';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { ReasonCode } from '../../core/reasons.ts';
import { sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import type { ServerRole } from '../../windows/directory-roles.ts';
import { listNonOrphanedEvss, ownsMta } from '../exchange-resources.ts';
import { exchangeResourceDll } from '../resource-dll.ts';
import { clearServerRoles } from '../role-changes.ts';
import {
  hasLastPublicStoreInAdminGroup,
  hasServerRole,
  listRoleTransferCandidates,
  listStoresUsingPublicStore,
  publicStoreOf,
} from '../server-roles.ts';
import type { ExchangeVirtualServer } from '../world.ts';
import {
  type EvsCommandFields,
  evsCommandSchema,
  evsRemovalOrUpgradeChecks,
  getEvsByAttendant,
} from './virtual-server-support.ts';

/** The command to remove an EVS. `resource` names the EVS's System Attendant (E-69). */
export interface RemoveVirtualServer extends EvsCommandFields {
  readonly type: 'removeVirtualServer';
}

/** Rejects removing the EVS that hosts the cluster's only MTA while other EVSs exist (E-67). */
function checkMtaRemovedLast(world: World, evs: ExchangeVirtualServer): CheckResult {
  const others = listNonOrphanedEvss(world).filter(({ id }) => id !== evs.id);
  const isNeeded = ownsMta(world, evs) && others.length > 0;
  return rejectIf(isNeeded, 'exchange.mtaLast', {
    evs: evs.name,
    others: others.map(({ name }) => name).join(', '),
  });
}

/**
 * The rejection reason for each role that must be transferred first, in the order that Exchange checks them
 * (E-68).
 */
const roleReasons = [
  ['routingGroupMaster', 'exchange.isRoutingMaster'],
  ['postmaster', 'exchange.hasPostmaster'],
  ['publicFolders', 'exchange.hasPublicFolders'],
  ['recipientUpdate', 'exchange.hasRecipientUpdate'],
  ['bridgehead', 'exchange.isBridgehead'],
] as const satisfies readonly (readonly [ServerRole, ReasonCode])[];

/**
 * Checks that no other EVS depends on this server's roles or public folder store. The last EVS is exempt
 * (E-68).
 */
function checkRolesTransferred(world: World, evs: ExchangeVirtualServer): CheckResult {
  const names = (list: readonly ExchangeVirtualServer[]): string => list.map(({ name }) => name).join(', ');
  const others = listNonOrphanedEvss(world).filter(({ id }) => id !== evs.id);
  if (others.length === 0) return null;
  const peers = others.filter((other) => sameName(other.administrativeGroup, evs.administrativeGroup));
  const isLast =
    peers.length > 0 && publicStoreOf(evs) !== undefined && hasLastPublicStoreInAdminGroup(world, evs);
  if (isLast) return rejectIf(true, 'exchange.lastPublicStore', { evs: evs.name, others: names(peers) });
  for (const [role, reason] of roleReasons) {
    const successors = listRoleTransferCandidates(world, evs, role);
    if (successors.length > 0 && hasServerRole(world, evs, role))
      return rejectIf(true, reason, { evs: evs.name, others: names(successors) });
  }
  const users = listStoresUsingPublicStore(world, evs).filter(({ server }) => server.id !== evs.id);
  return rejectIf(users.length > 0, 'exchange.publicStoreUsed', {
    evs: evs.name,
    stores: users.map(({ placed }) => placed.store.name).join(', '),
  });
}

/**
 * Removes an EVS from Active Directory and deletes its Exchange resources. Its Network Name, IP Address and
 * disk resources remain (E-67 to E-69).
 */
export const removeVirtualServer: CommandSpec<RemoveVirtualServer> = {
  type: 'removeVirtualServer',
  schema: evsCommandSchema,
  query: (world, { resource, ...source }) =>
    runChecks([
      ...evsRemovalOrUpgradeChecks(world, { resource, ...source }),
      () => checkMtaRemovedLast(world, getEvsByAttendant(world, resource)),
      () => {
        const { name: evs, users } = getEvsByAttendant(world, resource);
        return rejectIf(users > 0, 'exchange.hasMailboxes', { evs, users }); // E-68
      },
      () => checkRolesTransferred(world, getEvsByAttendant(world, resource)),
    ]),
  execute(tx, { resource }) {
    const { id, name, group } = getEvsByAttendant(tx.world, resource);
    const groupName = tx.get('group', group).name;
    tx.remove('evs', id);
    clearServerRoles(tx, id);
    removeWithDependents(tx, getResourceByName(tx.world, resource), exchangeResourceDll);
    tx.emit('evs.removed', id, { evs: name, group: groupName });
  },
};
