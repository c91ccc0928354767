import { assertDefined } from '../../core/checks.ts';
import type { EvsId } from '../../core/ids.ts';
import type { Reason } from '../../core/reasons.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { freeSpaceAtPathMb } from '../free-space.ts';
import { findStoreByName, isRecoveryGroup, listAllStores, type StoreWithStorageGroup } from '../stores.ts';
import type { ExchangeVirtualServer, MessageStore, StorageGroup } from '../world.ts';
import {
  hasGuidMismatch,
  isDatabaseOpen,
  listMailGaps,
  listMissingLogs,
  toDatabaseUsage,
  withAdoptedDatabase,
  withDatabase,
} from './database-files.ts';
import { countInRanges } from './ranges.ts';
import { canWriteStoreFiles, getHostName, getStoreServiceState, isStoreRunning } from './store-host.ts';
import { updateGroup, updateStore } from './tracking.ts';
import {
  formatLogFileName,
  getCurrentLog,
  getLogPrefix,
  getLogStream,
  getOldestUnflushedLog,
  listLogFiles,
  withLogs,
  withNextLog,
} from './transaction-logs.ts';

/** The free space that a database needs in order to grow (D-70) [SIM]. */
export const DATABASE_GROWTH_MB = 100;
/** The size of a database without mail. */
const EMPTY_DATABASE_MB = 8;
/** The number of earlier databases that a store remembers. */
const MAX_USAGE_ENTRIES = 8;

/** Returns the reason that a store's files prevent it from being mounted, or null if they do not. */
export function findFileProblem(
  world: World,
  evs: ExchangeVirtualServer,
  placed: StoreWithStorageGroup,
): Reason | null {
  const { group, store } = placed;
  const params = { store: store.name };
  const [missing] = listMissingLogs(world, placed);
  const folder = store.file?.pendingRestore?.folder;
  if (store.operation !== undefined) return { reason: 'database.inUse', params };
  if (folder !== undefined) return { reason: 'database.needsHardRecovery', params: { ...params, folder } };
  if (missing !== undefined) {
    const file = formatLogFileName(getLogPrefix(evs, group), missing[0], getCurrentLog(world, group));
    return { reason: 'database.logMissing', params: { ...params, file } };
  }
  if (store.needsSpace === true && freeSpaceAtPathMb(world, store.database) < DATABASE_GROWTH_MB)
    return { reason: 'database.driveFull', params: { ...params, path: store.database } };
  return hasGuidMismatch(store) && store.canBeOverwritten !== true
    ? { reason: 'database.guidMismatch', params }
    : null;
}

/** Returns the event data that identifies a store and its node. */
export const describeStore = (
  world: World,
  evs: ExchangeVirtualServer,
  { group, store }: StoreWithStorageGroup,
) => ({
  server: evs.name,
  node: getHostName(world, evs),
  storageGroup: group.name,
  store: store.name,
});

/** Creates an empty database for a store whose files are missing (D-60). */
export function createEmptyDatabase(tx: Tx, evs: ExchangeVirtualServer, placed: StoreWithStorageGroup): void {
  const { now } = tx.world;
  const { store } = placed;
  const hadMail = store.mailboxes > 0 || store.storeKind === 'public' || isRecoveryGroup(evs, placed.group);
  const gaps = hadMail ? { mailGaps: listMailGaps(store, now) } : {};
  const guid = tx.nextNumber();
  const file = { signature: guid, guid, currentAt: now, ...gaps };
  updateStore(tx, evs.id, placed, (one) =>
    withDatabase({ ...one, databaseGuid: guid }, { store: one.name, sizeMb: EMPTY_DATABASE_MB, file }),
  );
  tx.emit('database.createdEmpty', evs.id, describeStore(tx.world, evs, placed), 'warning');
  if (store.mailboxes > 0)
    tx.emit('users.mailMissing', evs.id, { evs: evs.name, users: store.mailboxes }, 'warning');
}

/** Replays the logs that a dirty database requires, which leaves it in the Clean Shutdown state (D-75). */
export function softRecover(tx: Tx, evs: ExchangeVirtualServer, placed: StoreWithStorageGroup): void {
  if (placed.store.file?.requiredLogs === undefined) return;
  const { requiredLogs, ...file } = placed.store.file;
  updateStore(tx, evs.id, placed, (store) => ({ ...store, file }));
  const logs = countInRanges([requiredLogs.logs]);
  tx.emit('logs.replayed', evs.id, { ...describeStore(tx.world, evs, placed), logs });
}

/** Creates a current log if there is none. If every log is gone, a new sequence begins (D-69). */
function withCurrentLog(tx: Tx, group: StorageGroup): StorageGroup {
  const last = listLogFiles(tx.world, group).at(-1)?.[1];
  if (last === getCurrentLog(tx.world, group)) return group;
  if (last !== undefined) return withNextLog(tx.world, group);
  return withLogs(tx.world, group, () => ({ signature: tx.nextNumber(), writtenKb: 0, removed: [] }));
}

/** The database engine reports a missing current log differently from a gap before it (D-42, D-69). */
function logMountFailure(tx: Tx, evs: ExchangeVirtualServer, placed: StoreWithStorageGroup): void {
  const names = describeStore(tx.world, evs, placed);
  const [[first, last] = [0, 0]] = listMissingLogs(tx.world, placed);
  const current = getCurrentLog(tx.world, placed.group);
  if (first === 0) tx.emit('database.notMounted', evs.id, names, 'error');
  else if (first < current) tx.emit('logs.gapFound', evs.id, { ...names, first, last }, 'error');
  else tx.emit('logs.missing', evs.id, { ...names, file: `${getLogPrefix(evs, placed.group)}.log` }, 'error');
}

function openDatabase(tx: Tx, evs: ExchangeVirtualServer, placed: StoreWithStorageGroup): void {
  if (findFileProblem(tx.world, evs, placed) !== null || placed.store.filesMissing === true) {
    updateStore(tx, evs.id, placed, (store) => ({ ...store, dismounted: true }));
    logMountFailure(tx, evs, placed);
    return;
  }
  softRecover(tx, evs, placed);
  if (hasGuidMismatch(placed.store)) updateStore(tx, evs.id, placed, withAdoptedDatabase);
  const group = updateGroup(tx, evs.id, placed.group.name, (one) => withCurrentLog(tx, one));
  const openedAtLog = getCurrentLog(tx.world, group);
  const created = { signature: tx.nextNumber(), currentAt: tx.world.now };
  updateStore(tx, evs.id, placed, ({ needsSpace: _space, ...store }) => {
    const mailGaps = listMailGaps(store, tx.world.now);
    const file = { ...(store.file ?? created), openedAtLog };
    return { ...store, file: mailGaps.length === 0 ? file : { ...file, mailGaps } };
  });
}

/**
 * Closes an open database. Without a clean shutdown, it requires the logs from the checkpoint on (D-4). A
 * store in a recovery storage group receives no mail and is never mounted automatically (D-52, D-53).
 */
export function closeDatabase(
  tx: Tx,
  evs: ExchangeVirtualServer,
  placed: StoreWithStorageGroup,
  shutdown: 'clean' | 'dirty',
): void {
  const { world } = tx;
  const [log, logSignature] = [
    getCurrentLog(world, placed.group),
    getLogStream(world, placed.group).signature,
  ];
  updateGroup(tx, evs.id, placed.group.name, (group) => withLogs(world, group));
  updateStore(tx, evs.id, placed, (store): MessageStore => {
    if (store.file?.openedAtLog === undefined) return store;
    const { openedAtLog, ...closed } = store.file;
    const requiredLogs = {
      signature: logSignature,
      logs: [getOldestUnflushedLog(log, openedAtLog), log],
    } as const;
    const file = shutdown === 'clean' ? closed : { ...closed, requiredLogs };
    if (isRecoveryGroup(evs, placed.group)) return { ...store, file, dismounted: true };
    const earlier = (store.usage ?? []).filter(({ signature }) => signature !== file.signature);
    const usage = [...earlier, toDatabaseUsage(world, { ...placed, store }, file)];
    return { ...store, file: { ...file, currentAt: world.now }, usage: usage.slice(-MAX_USAGE_ENTRIES) };
  });
}

/** Opens and closes the tracked databases to match their stores, and updates the rate of log growth. */
export function settleMounts(tx: Tx, id: EvsId): void {
  for (const { group, store } of listAllStores(tx.get('evs', id))) {
    if (group.logs === undefined) continue;
    const evs = tx.get('evs', id);
    const placed = assertDefined(findStoreByName(evs, group.name, store.name));
    if (isStoreRunning(tx.world, evs, placed) === isDatabaseOpen(store)) continue;
    const isClean =
      getStoreServiceState(tx.world, evs) !== 'stopped' && canWriteStoreFiles(tx.world, evs, placed);
    if (isDatabaseOpen(store)) closeDatabase(tx, evs, placed, isClean ? 'clean' : 'dirty');
    else openDatabase(tx, evs, placed);
  }
  for (const { name, logs, stores } of tx.get('evs', id).storageGroups) {
    const writers = stores.filter(isDatabaseOpen).reduce((sum, { mailboxes }) => sum + mailboxes, 0);
    if (logs !== undefined && logs.writers !== writers)
      updateGroup(tx, id, name, (group) => withLogs(tx.world, group, () => ({ writers })));
  }
}
