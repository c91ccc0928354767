import { assertDefined } from '../../core/checks.ts';
import type { Reason } from '../../core/reasons.ts';
import { rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { freeSpaceAtPathMb } from '../free-space.ts';
import { updateDatabase, updateGroup, updateStore } from '../store-updates.ts';
import { isRecoveryGroup, type LocatedStore, type StoreWithStorageGroup } from '../stores.ts';
import type { ExchangeVirtualServer, MessageStore, StorageGroup } from '../world.ts';
import {
  hasGuidMismatch,
  listMailGaps,
  listMissingLogs,
  toDatabaseUsage,
  withAdoptedDatabase,
} from './database-files.ts';
import { createDatabaseFile, toStreamingPath } from './database-sizes.ts';
import { isAtLocation } from './loose-files.ts';
import { countInRanges } from './ranges.ts';
import { getHostName } from './store-host.ts';
import { getStoreContext } from './store-state.ts';
import {
  formatLogFileName,
  getCurrentLog,
  getLogPrefix,
  getOldestUnflushedLog,
  hasOnlyInitialLogs,
  listLogFiles,
  withLogs,
  withNextLog,
} from './transaction-logs.ts';

/** The free space that a database needs in order to grow (D-70) [SIM]. */
export const DATABASE_GROWTH_MB = 100;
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
  const { job, needsSpace } = getStoreContext(world, store);
  const [missing] = listMissingLogs(world, placed);
  const folder = store.file?.pendingRestore?.folder;
  if (job !== null) return { reason: 'database.inUse', params };
  if (folder !== undefined) return { reason: 'database.needsHardRecovery', params: { ...params, folder } };
  const stream = { ...params, path: toStreamingPath(store.database) };
  if (store.file?.streamMb === null) return { reason: 'database.streamMissing', params: stream };
  const isUnusedFileAt = (path: string): boolean =>
    rows(world, 'evs').some(({ looseFiles }) => looseFiles.some((file) => isAtLocation(file, { path })));
  if (store.file === null && isUnusedFileAt(store.database))
    return { reason: 'database.foreignFile', params: { ...params, path: store.database } };
  if (store.file === null && isUnusedFileAt(stream.path))
    return { reason: 'database.streamLeftBehind', params: stream };
  if (missing !== undefined) {
    const file = formatLogFileName(getLogPrefix(evs, group), missing[0], getCurrentLog(world, group));
    return { reason: 'database.logMissing', params: { ...params, file } };
  }
  if (needsSpace && freeSpaceAtPathMb(world, store.database) < DATABASE_GROWTH_MB)
    return { reason: 'database.driveFull', params: { ...params, path: store.database } };
  return hasGuidMismatch(store) && !store.canBeOverwritten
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

/** Creates a current log if there is none. If every log is gone, a new sequence begins (D-69). */
function withCurrentLog(tx: Tx, group: StorageGroup): StorageGroup {
  const last = listLogFiles(tx.world, group).at(-1)?.[1];
  if (last === getCurrentLog(tx.world, group)) return group;
  if (last !== undefined) return withNextLog(tx.world, group);
  return withLogs(tx.world, group, () => ({ signature: tx.nextNumber(), writtenKb: 0, removed: [] }));
}

/** Creates an empty database for a store whose files are missing, and records that in the logs (D-60, D-119). */
export function createEmptyDatabase(tx: Tx, located: LocatedStore): void {
  const { now } = tx.world;
  const { evs, store } = located;
  const hasContents =
    store.mailboxes > 0 || store.storeKind === 'public' || isRecoveryGroup(evs, located.group);
  const mailGaps = hasContents && evs.inServiceSince !== null ? listMailGaps(store, now) : [];
  const group = updateGroup(tx, evs.id, located.group.name, (one) => withCurrentLog(tx, one));
  const guid = tx.nextNumber();
  const createdInLog = getCurrentLog(tx.world, group);
  const file = { ...createDatabaseFile(now), signature: guid, guid, mailGaps, createdInLog };
  updateStore(tx, evs.id, located, (one) => ({ ...one, databaseGuid: guid, file }));
  tx.emit('database.createdEmpty', evs.id, describeStore(tx.world, evs, located), 'warning');
  if (store.mailboxes > 0 && mailGaps.length > 0)
    tx.emit('users.mailMissing', evs.id, { evs: evs.name, users: store.mailboxes }, 'warning');
}

/** Replays the logs that a dirty database requires, which leaves it in the Clean Shutdown state (D-75). */
function softRecover(tx: Tx, located: LocatedStore): void {
  const { evs, store } = located;
  if (store.file?.requiredLogs === undefined) return;
  updateDatabase(tx, evs.id, located, ({ requiredLogs: _replayed, ...file }) => file);
  const logs = countInRanges([store.file.requiredLogs.logs]);
  tx.emit('logs.replayed', evs.id, { ...describeStore(tx.world, evs, located), logs });
}

/** The database engine reports a missing current log differently from a gap before it (D-42, D-69). */
function logMissingLogs(tx: Tx, located: LocatedStore): void {
  const { evs, group } = located;
  const names = describeStore(tx.world, evs, located);
  const [first, last] = assertDefined(listMissingLogs(tx.world, located)[0]);
  if (first < getCurrentLog(tx.world, group))
    tx.emit('logs.gapFound', evs.id, { ...names, first, last }, 'error');
  else tx.emit('logs.missing', evs.id, { ...names, file: `${getLogPrefix(evs, group)}.log` }, 'error');
}

/** Logs why a store could not be mounted. Without a `reason`, it is a problem with the store's files. */
export function logMountFailure(tx: Tx, located: LocatedStore, reason?: Reason['reason']): void {
  const { evs, store } = located;
  const mountProblem = reason ?? findFileProblem(tx.world, evs, located)?.reason ?? 'store.filesMissing';
  const data = { ...describeStore(tx.world, evs, located), path: store.database, mountProblem };
  if (mountProblem === 'database.logMissing') logMissingLogs(tx, located);
  else tx.emit('database.mountFailed', evs.id, data, 'error');
}

/** Opens a store's database, after soft recovery if it is dirty. A missing checkpoint file is created. */
export function openDatabase(tx: Tx, located: LocatedStore): void {
  const { evs, store } = located;
  const { now } = tx.world;
  softRecover(tx, located);
  const group = updateGroup(tx, evs.id, located.group.name, (one) => ({
    ...withCurrentLog(tx, one),
    hasCheckpoint: true,
  }));
  // The logs with which a sequence begins stand for a time in which the store was already mounted.
  const openedAtLog = hasOnlyInitialLogs(group.logs) ? 1 : getCurrentLog(tx.world, group);
  if (hasGuidMismatch(store)) updateStore(tx, evs.id, located, withAdoptedDatabase);
  const mailGaps = listMailGaps(store, now);
  updateDatabase(tx, evs.id, located, (file) => ({ ...file, mailGaps, openedAtLog }));
}

/**
 * Closes an open database. Without a clean shutdown, it requires the logs from the checkpoint on (D-4). A
 * store in a recovery storage group receives no mail (D-52).
 */
export function closeDatabase(tx: Tx, located: LocatedStore, shutdown: 'clean' | 'dirty'): void {
  const { world } = tx;
  const { evs, group } = located;
  const log = getCurrentLog(world, group);
  updateGroup(tx, evs.id, group.name, (one) => withLogs(world, one));
  updateStore(tx, evs.id, located, (store): MessageStore => {
    const { openedAtLog = log, ...closed } = assertDefined(store.file ?? undefined);
    const logs = [getOldestUnflushedLog(log, openedAtLog), log] as const;
    const requiredLogs = { signature: group.logs.signature, logs };
    const file = shutdown === 'clean' ? closed : { ...closed, requiredLogs };
    if (isRecoveryGroup(evs, group)) return { ...store, file };
    const earlier = store.usage.filter(({ signature }) => signature !== file.signature);
    const usage = [...earlier, toDatabaseUsage(world, group, file)].slice(-MAX_USAGE_ENTRIES);
    return { ...store, file: { ...file, currentAt: world.now }, usage };
  });
}
