import { assertDefined } from '../../core/checks.ts';
import type { EvsId } from '../../core/ids.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { patchStorageGroup, patchStore } from '../store-updates.ts';
import { findStorageGroupByName, type StoreWithStorageGroup } from '../stores.ts';
import type { ExchangeVirtualServer, MessageStore, StorageGroup } from '../world.ts';
import { getDatabaseFile } from './database-files.ts';
import { isStoreRunning } from './store-host.ts';
import { withLogs } from './transaction-logs.ts';

/**
 * Starts to account for a storage group's logs and databases. Until then, the simulation assumes that a
 * nightly backup keeps the group healthy (ADR 0019).
 */
export function withTracking(world: World, evs: ExchangeVirtualServer, group: StorageGroup): StorageGroup {
  if (group.logs !== undefined) return group;
  const stores = group.stores.map((store): MessageStore => {
    if (isStoreRunning(world, evs, { group, store }))
      return { ...store, file: { signature: 0, currentAt: world.now, openedAtLog: 1 } };
    const file = getDatabaseFile(world, evs, { group, store });
    return file === undefined ? store : { ...store, file };
  });
  return withLogs(world, { ...group, stores });
}

export const isServerTracked = (evs: ExchangeVirtualServer): boolean =>
  evs.storageGroups.some(({ logs }) => logs !== undefined);

/** Applies `change` to a storage group, which is tracked from then on. Returns the updated group. */
export function updateGroup(
  tx: Tx,
  id: EvsId,
  name: string,
  change: (group: StorageGroup) => StorageGroup = (group) => group,
): StorageGroup {
  const evs = tx.get('evs', id);
  const updated = change(withTracking(tx.world, evs, assertDefined(findStorageGroupByName(evs, name))));
  patchStorageGroup(tx, evs, name, () => updated);
  return updated;
}

/** Applies `change` to a store, whose storage group is tracked from then on. */
export function updateStore(
  tx: Tx,
  id: EvsId,
  { group, store }: StoreWithStorageGroup,
  change: (store: MessageStore) => MessageStore,
): void {
  updateGroup(tx, id, group.name);
  patchStore(tx, tx.get('evs', id), group.name, store.name, change);
}

/** Starts to track every storage group on a server. */
export function trackServer(tx: Tx, id: EvsId): void {
  for (const { name, logs } of tx.get('evs', id).storageGroups)
    if (logs === undefined) updateGroup(tx, id, name);
}
