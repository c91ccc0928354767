import type { Tx } from '../core/tx.ts';
import { countMailboxes, databaseMb, findStorageGroupByName, findStoreByName } from './stores.ts';
import type { ExchangeVirtualServer, MessageStore, StorageGroup } from './world.ts';

/** The default names of a server's storage groups. */
const groupNames = ['First', 'Second', 'Third', 'Fourth'].map((word) => `${word} Storage Group`);

/**
 * Returns `count` storage groups for a new server, each with one mailbox store and an even share of the
 * mailboxes. The first group also has the public folder store (E-4, E-30).
 */
export function createInitialStorageGroups(
  server: string,
  dataDirectory: string,
  users: number,
  count: number,
  storeMb?: number,
): readonly StorageGroup[] {
  return groupNames.slice(0, count).map((name, index) => {
    const isFirst = index === 0;
    const folder = isFirst ? `${dataDirectory}\\MDBDATA` : `${dataDirectory}\\${name}`;
    const mailboxes = Math.trunc(users / count) + (index < users % count ? 1 : 0);
    const title = isFirst ? `Mailbox Store (${server})` : `Mailbox Store ${index + 1} (${server})`;
    const defaultStore: MessageStore = {
      name: title,
      storeKind: 'mailbox',
      database: `${folder}\\priv${index + 1}.edb`,
      mailboxes,
    };
    const mailboxStore =
      storeMb === undefined ? defaultStore : { ...defaultStore, extraMb: storeMb - databaseMb(defaultStore) };
    const publicStore: MessageStore = {
      name: `Public Folder Store (${server})`,
      storeKind: 'public',
      database: `${folder}\\pub1.edb`,
      mailboxes: 0,
    };
    return {
      name,
      logPath: folder,
      systemPath: folder,
      stores: isFirst ? [mailboxStore, publicStore] : [mailboxStore],
    };
  });
}

/** Replaces a server's storage groups and recomputes its user count from their mailboxes. */
export function putStorageGroups(
  tx: Tx,
  evs: ExchangeVirtualServer,
  storageGroups: readonly StorageGroup[],
): void {
  tx.patch('evs', evs.id, { storageGroups, users: countMailboxes({ ...evs, storageGroups }) });
}

/** Applies `change` to the named storage group. */
export function patchStorageGroup(
  tx: Tx,
  evs: ExchangeVirtualServer,
  name: string,
  change: (group: StorageGroup) => StorageGroup,
): void {
  const found = findStorageGroupByName(evs, name);
  mapStorageGroups(tx, evs, (group) => (group === found ? change(group) : group));
}

function mapStorageGroups(
  tx: Tx,
  evs: ExchangeVirtualServer,
  change: (group: StorageGroup) => StorageGroup,
): void {
  putStorageGroups(tx, evs, evs.storageGroups.map(change));
  if (evs.recoveryGroup !== undefined) tx.patch('evs', evs.id, { recoveryGroup: change(evs.recoveryGroup) });
}

/** Adds a dismounted store to a storage group and emits `store.created`. */
export function addStore(
  tx: Tx,
  evs: ExchangeVirtualServer,
  storageGroup: string,
  { name, storeKind, database }: Pick<MessageStore, 'name' | 'storeKind' | 'database'>,
): void {
  const store: MessageStore = { name, storeKind, database, mailboxes: 0, dismounted: true };
  patchStorageGroup(tx, evs, storageGroup, (group) => ({ ...group, stores: [...group.stores, store] }));
  tx.emit('store.created', evs.id, { server: evs.name, storageGroup, store: name });
}

/** Applies `change` to each of the given stores, which can be in different storage groups. */
export function patchStores(
  tx: Tx,
  evs: ExchangeVirtualServer,
  stores: readonly MessageStore[],
  change: (store: MessageStore) => MessageStore,
): void {
  mapStorageGroups(tx, evs, (group) => ({
    ...group,
    stores: group.stores.map((store) => (stores.includes(store) ? change(store) : store)),
  }));
}

/** Applies `change` to the named store, if it exists. */
export function patchStore(
  tx: Tx,
  evs: ExchangeVirtualServer,
  groupName: string,
  name: string,
  change: (store: MessageStore) => MessageStore,
): void {
  const found = findStoreByName(evs, groupName, name);
  if (found !== undefined) patchStores(tx, evs, [found.store], change);
}
