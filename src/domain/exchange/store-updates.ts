import { assertDefined } from '../core/checks.ts';
import type { EvsId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';
import type { DatabaseFile } from './databases/world.ts';
import { countMailboxes, findStorageGroupByName, type StoreWithStorageGroup } from './stores.ts';
import type { ExchangeVirtualServer, MessageStore, StorageGroup } from './world.ts';

/** Replaces a server's storage groups and recomputes its user count from their mailboxes. */
export function putStorageGroups(
  tx: Tx,
  evs: ExchangeVirtualServer,
  storageGroups: readonly StorageGroup[],
): void {
  tx.patch('evs', evs.id, { storageGroups, users: countMailboxes({ ...evs, storageGroups }) });
}

/** Applies `change` to the named storage group, and returns the result. */
export function updateGroup(
  tx: Tx,
  id: EvsId,
  name: string,
  change: (group: StorageGroup) => StorageGroup,
): StorageGroup {
  const evs = tx.get('evs', id);
  const old = assertDefined(findStorageGroupByName(evs, name));
  const updated = change(old);
  if (old === evs.recoveryGroup) tx.patch('evs', id, { recoveryGroup: updated });
  else putStorageGroups(tx, evs, evs.storageGroups.with(evs.storageGroups.indexOf(old), updated));
  return updated;
}

/** Applies `change` to the current version of a store. */
export function updateStore(
  tx: Tx,
  id: EvsId,
  { group, store }: StoreWithStorageGroup,
  change: (store: MessageStore) => MessageStore,
): void {
  updateGroup(tx, id, group.name, (old) => ({
    ...old,
    stores: old.stores.map((one) => (one.id === store.id ? change(one) : one)),
  }));
}

/** Applies `change` to a store's database, unless it is missing. */
export function updateDatabase(
  tx: Tx,
  id: EvsId,
  placed: StoreWithStorageGroup,
  change: (file: DatabaseFile) => DatabaseFile,
): void {
  updateStore(tx, id, placed, (store) => ({ ...store, file: store.file && change(store.file) }));
}
