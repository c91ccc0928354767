import type { EvsId } from '../core/ids.ts';
import type { Reason } from '../core/reasons.ts';
import { findEvsByName, findNodeByName } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { startJob } from '../windows/jobs.ts';
import { findDiskContainingPath } from '../windows/volumes.ts';
import type { JobOf } from '../windows/world.ts';
import { getCopyMs } from './databases/file-copies.ts';
import { addLogFiles, transferLogFiles } from './databases/log-transfers.ts';
import { findLooseLogs, replaceLooseFile } from './databases/loose-files.ts';
import { countInRanges } from './databases/ranges.ts';
import { LOG_FILE_MB, listLogFiles } from './databases/transaction-logs.ts';
import { freeSpaceAtPathMb } from './free-space.ts';
import { mailServiceState } from './mail-state.ts';
import { updateGroup, updateStore } from './store-updates.ts';
import { databaseMb, driveLetterOfPath, findStorageGroupByName, findStoreByName } from './stores.ts';
import type { MessageStore, StorageGroup } from './world.ts';

/** The destination of a move: a store's database path, or a storage group's log and system paths. */
interface NewPaths {
  readonly node: string;
  readonly server: string;
  readonly storageGroup: string;
  readonly store?: string;
  readonly database?: string;
  readonly logPath?: string;
  readonly systemPath?: string;
}

/** Returns the time in ms to copy a database, based on its size [SIM]. */
export function databaseMoveMs(world: World, store: MessageStore): number {
  return Math.ceil((databaseMb(store) * world.timing.moveGigabyteMs) / 1024);
}

/** Returns the time in ms to give a storage group a new log folder, including any time to copy its logs. */
export function logMoveMs(world: World, group: StorageGroup, logPath: string): number {
  const sizeMb = countInRanges(listLogFiles(world, group)) * LOG_FILE_MB;
  return (
    world.timing.moveLogsMs + getCopyMs(world, sizeMb, { from: group.logPath, to: logPath, isCopy: false })
  );
}

/** Warns how many users will lose mailbox access while these stores are being moved. */
export function databaseMoveWarnings(store: string, stores: readonly MessageStore[]): readonly Reason[] {
  const users = stores.reduce((sum, { mailboxes }) => sum + mailboxes, 0);
  return users === 0 ? [] : [{ reason: 'store.usersLoseMail', params: { store, users } }];
}

/** Starts a job that copies the files. The affected stores are dismounted until the job ends. */
export function beginMoveDatabase(tx: Tx, paths: NewPaths, durationMs: number): void {
  const node = findNodeByName(tx.world, paths.node);
  if (node === undefined) return;
  startJob(tx, 'moveDatabase', node.id, durationMs, ['database.dismount', 'database.copy'], { ...paths });
}

/** Applies the new log and system paths. Moving the logs off a full drive resumes a halted group (F-19). */
function withNewLogs(group: StorageGroup, { logPath, systemPath }: NewPaths): StorageGroup {
  const { halted, ...rest } = group;
  const next = { ...rest, logPath: logPath ?? group.logPath, systemPath: systemPath ?? group.systemPath };
  const isSameDrive = driveLetterOfPath(next.logPath) === driveLetterOfPath(group.logPath);
  return halted === true && isSameDrive ? { ...next, halted } : next;
}

/**
 * Adopts the group's logs that were already in the new log folder. If the new drive is too small, the committed
 * logs stay in the old folder [SIM].
 */
function settleMovedLogs(tx: Tx, id: EvsId, before: StorageGroup): void {
  const evs = tx.get('evs', id);
  const group = findStorageGroupByName(evs, before.name);
  if (group === undefined || group.logPath === before.logPath) return;
  const [from, to] = [{ path: before.logPath }, { path: group.logPath }];
  const existing = findLooseLogs(evs, group, to);
  if (existing?.signature === group.logs.signature) addLogFiles(tx, evs, group, to, existing);
  if (existing !== undefined) replaceLooseFile(tx, evs, existing, undefined);
  const isSameDisk =
    findDiskContainingPath(tx.world, from.path) === findDiskContainingPath(tx.world, to.path);
  if (!isSameDisk && freeSpaceAtPathMb(tx.world, to.path) === 0)
    transferLogFiles(tx, evs, group, [to, from], 'committed');
}

declare module '../windows/world.ts' {
  interface JobPayloads {
    moveDatabase: NewPaths;
  }
}

/** Applies the new paths when the copy ends. Returns null or a failure code. */
export function finishMoveDatabase(tx: Tx, job: JobOf<'moveDatabase'>): string | null {
  const paths = job.payload;
  const evs = findEvsByName(tx.world, paths.server);
  const group = evs === undefined ? undefined : findStorageGroupByName(evs, paths.storageGroup);
  if (evs === undefined || group === undefined) return 'exchange.serverGone';
  if (mailServiceState(tx.world, evs.id) === 'down') return 'exchange.storeUnavailable';
  const { store, database } = paths;
  const placed = findStoreByName(evs, group.name, store ?? '');
  if (placed !== undefined && database !== undefined)
    updateStore(tx, evs.id, placed, (one) => ({ ...one, database }));
  else updateGroup(tx, evs.id, paths.storageGroup, (one) => withNewLogs(one, paths));
  settleMovedLogs(tx, evs.id, group);
  const path = database ?? paths.logPath ?? '';
  tx.emit('database.moved', evs.id, { server: evs.name, store: store ?? group.name, path });
  return null;
}
