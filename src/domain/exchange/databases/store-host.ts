import { resourceState } from '../../cluster/states.ts';
import type { NodeId } from '../../core/ids.ts';
import type { World } from '../../core/world.ts';
import { computerState } from '../../windows/computers.ts';
import { listNodesWithDiskMounted } from '../../windows/storage.ts';
import { findDiskContainingPath, isLetterTakenLocally } from '../../windows/volumes.ts';
import { findInformationStore } from '../exchange-resources.ts';
import { findStorageGroupBlocker, getStoreDismountReason, type StoreWithStorageGroup } from '../stores.ts';
import type { ExchangeVirtualServer } from '../world.ts';

/** Returns the name of the node that owns the server's group, or an empty string if it has no group. */
export function getHostName({ entities }: World, evs: ExchangeVirtualServer): string {
  const owner = entities.group[evs.group]?.owner;
  return owner === undefined ? '' : (entities.node[owner]?.name ?? '');
}

/** Whether a path is on a shared disk that the node has mounted (D-83). */
export function isPathMountedOn(world: World, node: NodeId, path: string): boolean {
  const disk = findDiskContainingPath(world, path);
  return (
    disk !== undefined &&
    !isLetterTakenLocally(world, node, path) &&
    listNodesWithDiskMounted(world, disk.id).includes(node)
  );
}

/** Returns what the Information Store process is doing, whatever the cluster has detected so far. */
export function getStoreServiceState(
  world: World,
  evs: ExchangeVirtualServer,
): 'running' | 'stopping' | 'stopped' {
  const service = findInformationStore(world, evs);
  const owner = world.entities.group[evs.group]?.owner;
  if (service === undefined || owner === undefined) return 'stopped';
  if (!['running', 'shuttingDown'].includes(computerState(world, owner))) return 'stopped';
  const state = resourceState(world, service.id);
  if (state === 'Online') return 'running';
  return state === 'Offline Pending' && service.ailment === null ? 'stopping' : 'stopped';
}

/** Whether the server's node can write to a store's database and logs. */
function canWriteStoreFiles(
  world: World,
  evs: ExchangeVirtualServer,
  { group, store }: StoreWithStorageGroup,
): boolean {
  const owner = world.entities.group[evs.group]?.owner;
  return (
    owner !== undefined &&
    [store.database, group.logPath].every((path) => isPathMountedOn(world, owner, path))
  );
}

/** Whether a database that closes now is left in the Clean Shutdown state (D-74). */
export const canCloseCleanly = (
  world: World,
  evs: ExchangeVirtualServer,
  placed: StoreWithStorageGroup,
): boolean => getStoreServiceState(world, evs) !== 'stopped' && canWriteStoreFiles(world, evs, placed);

/** Whether the Information Store could mount a store, provided that its files are usable. */
export const isServiceReadyFor = (
  world: World,
  evs: ExchangeVirtualServer,
  placed: StoreWithStorageGroup,
): boolean =>
  getStoreServiceState(world, evs) === 'running' &&
  findStorageGroupBlocker(world, evs, placed) === null &&
  canWriteStoreFiles(world, evs, placed);

/** Whether the Information Store has the store mounted, even if clients cannot reach the server. */
export function isStoreRunning(
  world: World,
  evs: ExchangeVirtualServer,
  placed: StoreWithStorageGroup,
): boolean {
  return (
    getStoreServiceState(world, evs) === 'running' &&
    getStoreDismountReason(world, evs, placed) === null &&
    canWriteStoreFiles(world, evs, placed)
  );
}
