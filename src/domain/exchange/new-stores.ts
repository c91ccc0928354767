import { ms, type SimTime } from '#kernel';
import type { StoreId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { createDatabaseFile, EMPTY_DATABASE_MB } from './databases/database-sizes.ts';
import { signalStore, startStore } from './databases/store-actions.ts';
import { createLogStream, INITIAL_LOGS_MB, LOG_FILE_MB } from './databases/transaction-logs.ts';
import { freeSpaceAtPathMb } from './free-space.ts';
import { updateGroup } from './store-updates.ts';
import { databaseMb } from './stores.ts';
import type { ExchangeVirtualServer, InitialMailboxLayout, MessageStore, StorageGroup } from './world.ts';

/** The default names of a server's storage groups. */
export const storageGroupNames = ['First', 'Second', 'Third', 'Fourth'].map(
  (word) => `${word} Storage Group`,
);

/** Stores that are too large for their disk are scaled down to this share of its free space [SIM]. */
const FITTED_SHARE = 0.75;

type NewStore = Pick<MessageStore, 'name' | 'storeKind' | 'database'> & Partial<MessageStore>;

export const getStoreId = (server: string, storageGroup: string, store: string): StoreId =>
  `store:${server}\\${storageGroup}\\${store}`;

function createStore(now: SimTime, server: string, storageGroup: string, fields: NewStore): MessageStore {
  return {
    id: getStoreId(server, storageGroup, fields.name),
    mailboxes: 0,
    corruptMailboxes: [],
    maintainedAt: null,
    file: createDatabaseFile(now),
    usage: [],
    databaseGuid: 0,
    canBeOverwritten: false,
    ...fields,
  };
}

/** Returns a storage group without stores, whose logs grow from `startsAt` on. */
export const createEmptyStorageGroup = (
  fields: Pick<StorageGroup, 'name' | 'logPath' | 'systemPath'>,
  startsAt: SimTime,
): StorageGroup => ({ ...fields, stores: [], logs: createLogStream(startsAt), hasCheckpoint: true });

/**
 * Returns the start of a new server's simulated log history. Logs that no job truncates would fill their disk
 * during weeks of setup steps, so by default they grow only from time 0.
 */
function getLogHistoryStart({ now, backupPolicy }: World, layout: InitialMailboxLayout): SimTime {
  const isTruncated = (layout.backupPolicy ?? backupPolicy) === 'nightly';
  return ms(Math.max(now, layout.logsFromMs ?? (isTruncated ? now : 0)));
}

/** Returns the size of each mailbox store, so that all of them and their logs fit on the data disk. */
function fitStores(world: World, dataDirectory: string, sizesMb: readonly number[]): readonly number[] {
  const otherMb = EMPTY_DATABASE_MB + INITIAL_LOGS_MB * sizesMb.length + LOG_FILE_MB;
  const freeMb = freeSpaceAtPathMb(world, dataDirectory) - otherMb;
  const totalMb = sizesMb.reduce((sum, mb) => sum + mb, 0);
  const scale = totalMb <= freeMb ? 1 : (freeMb * FITTED_SHARE) / totalMb;
  return sizesMb.map((mb) => Math.max(EMPTY_DATABASE_MB, Math.floor(mb * scale)));
}

/**
 * Returns the storage groups of a new server, each with one mailbox store and an even share of the mailboxes.
 * The first group also has the public folder store (E-4, E-30).
 */
export function createInitialStorageGroups(
  world: World,
  server: string,
  dataDirectory: string,
  layout: InitialMailboxLayout,
): readonly StorageGroup[] {
  const { users, storageGroups: count, storeMb } = layout;
  const names = storageGroupNames.slice(0, count);
  const shares = names.map((_, index) => Math.trunc(users / count) + (index < users % count ? 1 : 0));
  const wantedMb = shares.map((mailboxes) => storeMb ?? databaseMb({ mailboxes }));
  const sizesMb = fitStores(world, dataDirectory, wantedMb);
  return names.map((name, index) => {
    const isFirst = index === 0;
    const folder = isFirst ? `${dataDirectory}\\MDBDATA` : `${dataDirectory}\\${name}`;
    const mailboxStore = createStore(world.now, server, name, {
      name: isFirst ? `Mailbox Store (${server})` : `Mailbox Store ${index + 1} (${server})`,
      storeKind: 'mailbox',
      database: `${folder}\\priv${index + 1}.edb`,
      mailboxes: shares[index] ?? 0,
      file: createDatabaseFile(world.now, sizesMb[index]),
    });
    const publicStore = createStore(world.now, server, name, {
      name: `Public Folder Store (${server})`,
      storeKind: 'public',
      database: `${folder}\\pub1.edb`,
    });
    return {
      ...createEmptyStorageGroup(
        { name, logPath: folder, systemPath: folder },
        getLogHistoryStart(world, layout),
      ),
      stores: isFirst ? [mailboxStore, publicStore] : [mailboxStore],
    };
  });
}

/** Adds a dismounted store to a storage group and emits `store.created`. */
export function addStore(tx: Tx, evs: ExchangeVirtualServer, storageGroup: string, fields: NewStore): void {
  const store = createStore(tx.world.now, evs.name, storageGroup, fields);
  updateGroup(tx, evs.id, storageGroup, (group) => ({ ...group, stores: [...group.stores, store] }));
  startStore(tx, store);
  signalStore(tx, store, { type: 'DISMOUNT' });
  tx.emit('store.created', evs.id, { server: evs.name, storageGroup, store: store.name });
}
