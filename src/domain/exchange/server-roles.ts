import { rows, sameName } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { ServerRole } from '../windows/directory-roles.ts';
import { listNonOrphanedEvss } from './exchange-resources.ts';
import { type StoreWithStorageGroup, storesOf } from './stores.ts';
import type { ExchangeVirtualServer, MessageStore } from './world.ts';

/** The roles that can be assigned directly. Public folders are transferred with Move All Replicas instead. */
export const assignableRoles = [
  'routingGroupMaster',
  'bridgehead',
  'recipientUpdate',
  'postmaster',
] as const satisfies readonly ServerRole[];

export type AssignableRole = (typeof assignableRoles)[number];

/** Returns the server's public folder store, if any. A server has at most one. */
export function publicStoreOf(evs: ExchangeVirtualServer): StoreWithStorageGroup | undefined {
  return storesOf(evs).find(({ store }) => store.storeKind === 'public');
}

/** Lists the servers in a routing group, in installation order. */
export function routingGroupMembers(world: World, routingGroup: string): readonly ExchangeVirtualServer[] {
  return rows(world, 'evs').filter((evs) => sameName(evs.routingGroup, routingGroup));
}

/**
 * Whether the routing group has a connector. One is assumed if both this group and another contain servers.
 */
export function routingGroupHasConnector(world: World, routingGroup: string): boolean {
  const isOther = (evs: ExchangeVirtualServer): boolean => !sameName(evs.routingGroup, routingGroup);
  return routingGroupMembers(world, routingGroup).length > 0 && rows(world, 'evs').some(isOther);
}

/** Whether the role has one holder per routing group rather than one per organization. */
export function isRoutingGroupRole(role: ServerRole): boolean {
  return role === 'routingGroupMaster' || role === 'bridgehead';
}

/** Lists the servers that are eligible for a role. */
function candidates(world: World, role: ServerRole, routingGroup: string): readonly ExchangeVirtualServer[] {
  if (isRoutingGroupRole(role)) return routingGroupMembers(world, routingGroup);
  const all = rows(world, 'evs');
  return role === 'publicFolders' ? all.filter((evs) => publicStoreOf(evs) !== undefined) : all;
}

/**
 * Returns the server that holds a role, which defaults to the first eligible server installed (E-68). Returns
 * undefined if no server is eligible.
 */
export function findEvsHoldingRole(
  world: World,
  role: ServerRole,
  routingGroup = '',
): ExchangeVirtualServer | undefined {
  const eligible = candidates(world, role, routingGroup);
  const assignment = world.directory.serverRoles?.find(
    (entry) =>
      entry.role === role && (!isRoutingGroupRole(role) || sameName(entry.routingGroup ?? '', routingGroup)),
  );
  return eligible.find(({ id }) => id === assignment?.server) ?? eligible[0];
}

/** Whether the server holds a role. Routing group roles are checked within the server's own routing group. */
export function hasServerRole(world: World, evs: ExchangeVirtualServer, role: ServerRole): boolean {
  if (role === 'bridgehead' && !routingGroupHasConnector(world, evs.routingGroup)) return false;
  return findEvsHoldingRole(world, role, evs.routingGroup)?.id === evs.id;
}

/** Lists the other servers that could take over a role. They must be eligible and have cluster resources. */
export function listRoleTransferCandidates(
  world: World,
  evs: ExchangeVirtualServer,
  role: ServerRole,
): readonly ExchangeVirtualServer[] {
  const built = listNonOrphanedEvss(world);
  return candidates(world, role, evs.routingGroup).filter(
    (other) => other.id !== evs.id && built.includes(other),
  );
}

/**
 * Returns the server that hosts a mailbox store's default public store. Unless one is configured, this is the
 * store's own server, or else the first server that has a public store.
 */
export function findDefaultPublicStoreServer(
  world: World,
  evs: ExchangeVirtualServer,
  store: MessageStore,
): ExchangeVirtualServer | undefined {
  const eligible = candidates(world, 'publicFolders', '');
  return (
    eligible.find(({ id }) => id === store.publicServer) ??
    eligible.find(({ id }) => id === evs.id) ??
    eligible[0]
  );
}

/** Lists the mailbox stores that use this server's public folder store as their default. */
export function listStoresUsingPublicStore(
  world: World,
  evs: ExchangeVirtualServer,
): readonly { readonly server: ExchangeVirtualServer; readonly placed: StoreWithStorageGroup }[] {
  return rows(world, 'evs').flatMap((server) =>
    storesOf(server)
      .filter(({ store }) => store.storeKind === 'mailbox')
      .filter(({ store }) => findDefaultPublicStoreServer(world, server, store)?.id === evs.id)
      .map((placed) => ({ server, placed })),
  );
}

/**
 * Whether no other server in the administrative group has a public folder store. In mixed mode, each
 * administrative group must keep one (E-68).
 */
export function hasLastPublicStoreInAdminGroup(world: World, evs: ExchangeVirtualServer): boolean {
  return rows(world, 'evs')
    .filter(({ administrativeGroup }) => sameName(administrativeGroup, evs.administrativeGroup))
    .every((other) => other.id === evs.id || publicStoreOf(other) === undefined);
}
