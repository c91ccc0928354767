import { resourceState } from '../cluster/states.ts';
import type { DiskId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { findDiskResource } from '../windows/storage.ts';
import { findVolumeLock } from '../windows/volume-locks.ts';
import { findDiskContainingPath } from '../windows/volumes.ts';
import { signalStore } from './databases/store-actions.ts';
import { isKeptDismounted } from './databases/store-state.ts';
import { getDismountReason, type StoreWithStorageGroup, storesOf } from './stores.ts';
import type { ExchangeVirtualServer, MessageStore, StorageGroup } from './world.ts';

const listStorePaths = ({ group, store }: StoreWithStorageGroup): readonly string[] => [
  store.database,
  group.logPath,
  group.systemPath,
];

/** Lists the paths of all stores that currently lead to the disk. */
export const listStorePathsOnDisk = (world: World, disk: DiskId): readonly string[] =>
  rows(world, 'evs')
    .flatMap((evs) => storesOf(evs).flatMap(listStorePaths))
    .filter((path) => findDiskContainingPath(world, path)?.id === disk);

/** Finds a mounted store that has database, log or system files on the disk. */
export function findStoreMountedOnDisk(world: World, disk: DiskId): MessageStore | undefined {
  return rows(world, 'evs')
    .flatMap((evs) => storesOf(evs).filter((placed) => getDismountReason(world, evs, placed) === null))
    .find((placed) => listStorePaths(placed).some((path) => findDiskContainingPath(world, path)?.id === disk))
    ?.store;
}

/**
 * Returns the first of a store's database, log and system paths whose volume is missing, locked (H-11) or not
 * online yet (H-53), or null if all of them are available.
 */
export function findUnresolvedStorePath(
  world: World,
  group: StorageGroup,
  store: MessageStore,
): string | null {
  const isUnavailable = (path: string): boolean => {
    const disk = findDiskContainingPath(world, path);
    if (disk === undefined || findVolumeLock(world, disk.id) !== undefined) return true;
    // Without its mount point, a path leads to an empty folder on the host volume.
    if (rows(world, 'disk').some(({ id, volume }) => id !== disk.id && volume?.strandedPaths?.includes(path)))
      return true;
    const resource = findDiskResource(world, disk.id);
    return resource !== undefined && resourceState(world, resource.id) !== 'Online';
  };
  return listStorePaths({ group, store }).find(isUnavailable) ?? null;
}

/** Dismounts any of the given stores that have an unresolved path. Their files remain intact. */
function dismountUnresolved(
  tx: Tx,
  evs: ExchangeVirtualServer,
  placed: readonly StoreWithStorageGroup[],
): void {
  const lost = placed.filter(({ group, store }) => findUnresolvedStorePath(tx.world, group, store) !== null);
  const [first] = lost;
  if (first === undefined) return;
  const path = findUnresolvedStorePath(tx.world, first.group, first.store) ?? '';
  const stores = lost.map(({ store }) => store);
  for (const store of stores) signalStore(tx, store, { type: 'DISMOUNT' });
  tx.emit('store.pathLost', evs.id, { server: evs.name, path, stores: stores.length }, 'error');
}

/**
 * Dismounts stores whose volume is locked or has lost its drive letter or mount point. A running database
 * detects this no later than when it creates its next log file [GK]. The files remain intact, so an
 * administrator can restore the path and mount the stores again.
 */
export function dismountStoresWithMissingPaths(tx: Tx): void {
  for (const evs of rows(tx.world, 'evs')) {
    const mounted = storesOf(evs).filter((placed) => getDismountReason(tx.world, evs, placed) === null);
    dismountUnresolved(tx, evs, mounted);
  }
}

/** Leaves stores that have an unresolved path dismounted when the Information Store starts. */
export function keepStoresWithMissingPathsDismounted(tx: Tx, evs: ExchangeVirtualServer): void {
  dismountUnresolved(
    tx,
    evs,
    storesOf(evs).filter(({ store }) => !isKeptDismounted(tx.world, store)),
  );
}
