import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { findDiskContainingPath } from '../windows/volumes.ts';
import { patchStores } from './store-updates.ts';
import { getDismountReason, type StoreWithStorageGroup, storesOf } from './stores.ts';
import type { ExchangeVirtualServer, MessageStore, StorageGroup } from './world.ts';

/**
 * Returns the first of a store's database, log and system paths that does not resolve to a volume, or null if
 * all of them do.
 */
export function findUnresolvedStorePath(
  world: World,
  group: StorageGroup,
  store: MessageStore,
): string | null {
  const paths = [store.database, group.logPath, group.systemPath];
  return paths.find((path) => findDiskContainingPath(world, path) === undefined) ?? null;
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
  patchStores(tx, evs, stores, (store) => ({ ...store, dismounted: true }));
  tx.emit('store.pathLost', evs.id, { server: evs.name, path, stores: stores.length }, 'error');
}

/**
 * Dismounts stores whose drive letter or mount point has been removed. A running database detects this no
 * later than when it creates its next log file [GK]. The files remain intact, so an administrator can restore
 * the path and mount the stores again.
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
    storesOf(evs).filter(({ store }) => store.dismounted !== true),
  );
}
