import { hours, minutes } from '#kernel';
import { assertDefined } from '../../core/checks.ts';
import type { Severity } from '../../core/domain-event.ts';
import type { EvsId } from '../../core/ids.ts';
import { findEvsByName, sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { TAPE_MEDIA } from '../../windows/backups.ts';
import { listJobsByKind } from '../../windows/computers.ts';
import { failJob } from '../../windows/failed-jobs.ts';
import { startJob } from '../../windows/jobs.ts';
import type { ComputerNode, JobOf } from '../../windows/world.ts';
import { updateGroup } from '../store-updates.ts';
import { databaseMb, findStoreByName, type StoreWithStorageGroup, storesOf } from '../stores.ts';
import type { ExchangeVirtualServer, StorageGroup } from '../world.ts';
import {
  canRollForward,
  findLastBackedUpLog,
  getBackupState,
  listRunningBackups,
  savesDatabases,
  truncatesLogs,
} from './backup-history.ts';
import { isDatabaseOpen, toDatabaseImage } from './database-files.ts';
import { startLogHistory } from './log-history.ts';
import { describeStore } from './mounting.ts';
import { countInRanges, intersectRanges } from './ranges.ts';
import { getHostName, getStoreServiceState, isStoreRunning } from './store-host.ts';
import {
  getCheckpointLog,
  getCurrentLog,
  listCommittedLogs,
  logFolderMb,
  withNextLog,
  withoutLogFiles,
} from './transaction-logs.ts';
import type { BackedUpStore, BackupProblem, BackupSelection, StoreBackup } from './world.ts';

/** The speed of a backup to tape (D-20, D-106). */
const BACKUP_MB_PER_HOUR = 36 * 1024;
/** The number of backups that are kept before their media are reused [SIM]. */
export const RETAINED_BACKUPS = 35;

declare module '../../windows/world.ts' {
  interface JobPayloads {
    backUpStores: { readonly server: string; readonly number: number };
  }
}

const isListed = (names: readonly string[] | undefined, name: string): boolean =>
  names === undefined || names.some((one) => sameName(one, name));

/** Lists the selected stores. A backup of logs always covers the whole storage group. */
export function listSelectedStores(
  evs: ExchangeVirtualServer,
  selection: BackupSelection,
): readonly StoreWithStorageGroup[] {
  const selected = storesOf(evs).filter(
    ({ group, store }) =>
      isListed(selection.storageGroups, group.name) &&
      [store.name, `${group.name}\\${store.name}`].some((name) => isListed(selection.stores, name)),
  );
  if (savesDatabases(selection.backupType)) return selected;
  return storesOf(evs).filter(({ group }) => selected.some((one) => one.group === group));
}

/** Returns a selected storage group that another backup is reading, if there is one (D-15). */
export function findBusyStorageGroup(
  evs: ExchangeVirtualServer,
  selection: BackupSelection,
): StorageGroup | undefined {
  const busy = listRunningBackups(evs).flatMap(({ stores }) => stores);
  return listSelectedStores(evs, selection).find(({ group }) =>
    busy.some((one) => one.storageGroup === group.name),
  )?.group;
}

export function estimateBackupMs(
  world: World,
  evs: ExchangeVirtualServer,
  selection: BackupSelection,
): number {
  if (hasMediaProblem(evs, selection.media)) return minutes(1);
  const mounted = listSelectedStores(evs, selection).filter((placed) => isStoreRunning(world, evs, placed));
  const sizes = savesDatabases(selection.backupType)
    ? mounted.map(({ store }) => databaseMb(store))
    : [...new Set(mounted.map(({ group }) => group))].map((group) => logFolderMb(world, group));
  return minutes(1) + Math.ceil((sizes.reduce((sum, mb) => sum + mb, 0) * hours(1)) / BACKUP_MB_PER_HOUR);
}

export const hasMediaProblem = (evs: ExchangeVirtualServer, media: string = TAPE_MEDIA): boolean =>
  evs.tapeFailed && media === TAPE_MEDIA;

export function beginBackup(tx: Tx, id: EvsId, node: ComputerNode, selection: BackupSelection): void {
  startLogHistory(tx, id);
  const evs = tx.get('evs', id);
  // A nightly backup must not make the job table grow.
  for (const job of listJobsByKind(tx.world, 'backUpStores'))
    if (job.state !== 'running') tx.remove('job', job.id);
  const { backupType, media = TAPE_MEDIA } = selection;
  const { backups } = evs;
  const number = Math.max(0, ...backups.map((one) => one.number)) + 1;
  const durationMs = estimateBackupMs(tx.world, evs, selection);
  const job = startJob(tx, 'backUpStores', node.id, durationMs, ['backup.stores'], {
    server: evs.name,
    number,
  });
  const stores = listSelectedStores(evs, selection).map(({ group, store }): BackedUpStore => {
    const names = { storageGroup: group.name, store: store.name };
    return hasMediaProblem(evs, media) ? { ...names, problem: 'media' } : names;
  });
  const backup = { number, backupType, media, node: node.name, job, startedAt: tx.world.now, stores };
  const kept = backups.filter(
    (one) => one.endedAt === undefined || one.job === null || one.number > number - RETAINED_BACKUPS,
  );
  tx.patch('evs', id, { backups: [...kept, backup] });
  tx.emit('storeBackup.started', id, describeBackup(tx.world, evs, backup));
}

export const describeBackup = (
  world: World,
  evs: ExchangeVirtualServer,
  { node, backupType }: StoreBackup,
) => ({
  server: evs.name,
  node: getHostName(world, evs),
  on: node,
  backupType,
});

function replaceBackup(tx: Tx, id: EvsId, old: StoreBackup, backup: StoreBackup): void {
  tx.patch('evs', id, { backups: tx.get('evs', id).backups.map((one) => (one === old ? backup : one)) });
}

/** Returns the reason that a backup cannot save a store that was mounted throughout, if there is one. */
function findProblem(
  world: World,
  evs: ExchangeVirtualServer,
  { backupType, media, stores }: StoreBackup,
  { group, store }: StoreWithStorageGroup,
): BackupProblem | undefined {
  if (hasMediaProblem(evs, media)) return 'media';
  if (savesDatabases(backupType)) return store.file?.badPage === true ? 'badPage' : undefined; // D-14
  if (group.circularLogging === true) return 'circularLogging';
  const all = group.stores.map((one) => ({ group, store: one }));
  if (stores.some((one) => one.storageGroup === group.name && one.problem !== undefined)) return 'dismounted';
  if (all.some((placed) => findLastBackedUpLog(evs, placed) === null)) return 'noFullBackup';
  return all.every((placed) => canRollForward(world, evs, placed)) ? undefined : 'logGap';
}

function saveStore(
  world: World,
  evs: ExchangeVirtualServer,
  backup: StoreBackup,
  entry: BackedUpStore,
): BackedUpStore {
  const placed = findStoreByName(evs, entry.storageGroup, entry.store);
  if (entry.problem !== undefined || placed?.store.file == null) return entry;
  const problem = findProblem(world, evs, backup, placed);
  if (problem !== undefined) return { ...entry, problem };
  const { group, store } = placed;
  const { openedAtLog: _open, ...file } = placed.store.file;
  const isFull = savesDatabases(backup.backupType);
  const first = isFull ? getCheckpointLog(world, group) : (findLastBackedUpLog(evs, placed) ?? 0) + 1;
  const saved = {
    signature: file.signature,
    logSignature: group.logs.signature,
    logs: [first, getCurrentLog(world, group)],
    ...(isFull ? { image: toDatabaseImage(store, { ...file, currentAt: world.now }) } : {}),
  } as const;
  return { ...entry, saved };
}

/** Deletes the committed logs that every store in the group has in its backups (D-18). */
function truncateLogs(tx: Tx, id: EvsId, group: StorageGroup, severity: Severity): void {
  const { world } = tx;
  const evs = tx.get('evs', id);
  const last = Math.min(...group.stores.map((store) => findLastBackedUpLog(evs, { group, store }) ?? 0));
  const logs = intersectRanges(listCommittedLogs(world, group), [[1, last]]);
  updateGroup(tx, id, group.name, (one) => withoutLogFiles(world, one, logs));
  const data = { server: evs.name, node: getHostName(world, evs), storageGroup: group.name };
  if (logs.length > 0) tx.emit('logs.truncated', id, { ...data, logs: countInRanges(logs) }, severity);
  else tx.emit('logs.notTruncated', id, data, severity === 'debug' ? severity : 'warning');
}

export const toStorePath = (storageGroup: string, store: string): string => `${storageGroup}\\${store}`;

/** Records the result, closes the logs that were saved and truncates them. */
function endBackup(tx: Tx, id: EvsId, running: StoreBackup, stores: readonly BackedUpStore[]): void {
  const backup = { ...running, stores, endedAt: tx.world.now };
  replaceBackup(tx, id, running, backup);
  // The default job is routine, so its success is not announced.
  const severity = backup.job === null ? 'debug' : 'info';
  const evs = tx.get('evs', id);
  const data = describeBackup(tx.world, evs, backup);
  for (const { storageGroup, store, problem } of stores) {
    if (problem === undefined) continue;
    const placed = findStoreByName(evs, storageGroup, store);
    if (problem === 'badPage' && placed !== undefined)
      tx.emit(
        'database.badPage',
        id,
        { ...describeStore(tx.world, evs, placed), path: placed.store.database },
        'error',
      );
    tx.emit('storeBackup.storeFailed', id, { ...data, store, backupProblem: problem }, 'error');
  }
  for (const name of new Set(
    stores.flatMap(({ storageGroup, saved }) => (saved === undefined ? [] : [storageGroup])),
  )) {
    const group = updateGroup(tx, id, name, (one) => withNextLog(tx.world, one));
    if (truncatesLogs(backup.backupType) && group.circularLogging !== true)
      truncateLogs(tx, id, group, severity);
  }
  const omitted = storesOf(evs)
    .map(({ group, store }) => toStorePath(group.name, store.name))
    .filter((path) => !stores.some(({ storageGroup, store }) => toStorePath(storageGroup, store) === path));
  if (getBackupState(backup) === 'completed')
    tx.emit(
      'storeBackup.completed',
      id,
      omitted.length === 0 ? data : { ...data, omitted: omitted.join('\n') },
      severity,
    );
  else tx.emit('storeBackup.failed', id, data, 'error');
}

/** Saves the stores of a running backup and ends it. Returns whether all of them were saved. */
export function completeBackup(tx: Tx, id: EvsId, backup: StoreBackup): boolean {
  const evs = tx.get('evs', id);
  const stores = backup.stores.map((entry) => saveStore(tx.world, evs, backup, entry));
  endBackup(tx, id, backup, stores);
  return stores.every(({ saved }) => saved !== undefined);
}

export function finishBackUpStores(tx: Tx, { payload }: JobOf<'backUpStores'>): string | null {
  const evs = findEvsByName(tx.world, payload.server);
  const backup = evs?.backups.findLast(({ number }) => number === payload.number);
  if (evs === undefined || backup === undefined) return 'exchange.serverGone';
  return completeBackup(tx, evs.id, backup) ? null : 'backupErrors';
}

/** Drops dismounted stores from running backups (D-12), and ends those that have lost their server (D-17). */
export function settleBackups(tx: Tx, id: EvsId): void {
  const evs = tx.get('evs', id);
  for (const backup of listRunningBackups(evs)) {
    const job = tx.get('job', assertDefined(backup.job ?? undefined));
    const isInterrupted = job.state !== 'running' || getStoreServiceState(tx.world, evs) !== 'running';
    const stores = backup.stores.map((entry): BackedUpStore => {
      const store = findStoreByName(evs, entry.storageGroup, entry.store)?.store;
      const isReadable = !isInterrupted && store !== undefined && isDatabaseOpen(store);
      if (entry.problem !== undefined || isReadable) return entry;
      return { ...entry, problem: isInterrupted ? 'interrupted' : 'dismounted' };
    });
    if (isInterrupted && job.state === 'running') failJob(tx, job, 'storeStopped');
    if (isInterrupted) endBackup(tx, id, backup, stores);
    else if (stores.some((entry, index) => entry !== backup.stores[index]))
      replaceBackup(tx, id, backup, { ...backup, stores });
  }
}
