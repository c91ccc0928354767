import type { SimTime } from '#kernel';
import { memoizeByIdentity } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import type { StoreWithStorageGroup } from '../stores.ts';
import type { ExchangeVirtualServer } from '../world.ts';
import { subtractRanges } from './ranges.ts';
import { getCurrentLog, listLogFiles } from './transaction-logs.ts';
import type { BackedUpStore, DatabaseFile, StoreBackup, StoreBackupType } from './world.ts';

export const storeBackupTypes = ['normal', 'copy', 'incremental', 'differential'] as const;

/** The number of every backup that the default job makes. */
export const DEFAULT_BACKUP_NUMBER = 0;

/** Whether the type saves the databases. The other types save only logs (D-21 to D-24). */
export const savesDatabases = (type: StoreBackupType): boolean => type === 'normal' || type === 'copy';

/** Whether the type deletes committed logs (D-21, D-23). */
export const truncatesLogs = (type: StoreBackupType): boolean => type === 'normal' || type === 'incremental';

export function getBackupState({ endedAt, stores }: StoreBackup): 'running' | 'completed' | 'errors' {
  if (endedAt === undefined) return 'running';
  return stores.some(({ problem }) => problem !== undefined) ? 'errors' : 'completed';
}

const filterRunning = memoizeByIdentity((backups: readonly StoreBackup[]) =>
  backups.filter(({ endedAt }) => endedAt === undefined),
);

/** Lists the running backups. The result is cached, because every transaction needs it and the history grows. */
export const listRunningBackups = ({ backups }: ExchangeVirtualServer): readonly StoreBackup[] =>
  filterRunning(backups);

/** Returns what a backup has saved of a store, if anything. */
export const findSavedStore = (
  backup: StoreBackup,
  { group, store }: StoreWithStorageGroup,
): BackedUpStore['saved'] =>
  backup.stores.find((one) => one.storageGroup === group.name && one.store === store.name)?.saved;

/** Whether a backup is part of a database's history. An older copy of the database knows no later backups. */
export function isBackupInHistory({ startedAt }: StoreBackup, file: DatabaseFile): boolean {
  const isLater = file.openedAtLog === undefined && startedAt > file.currentAt;
  return !isLater && !file.mailGaps.some(([from, to]) => from < startedAt && startedAt <= to);
}

/** Returns the end of a store's latest backup of a type. Copy backups do not count as full backups (D-22). */
export function findLastBackupTime(
  evs: ExchangeVirtualServer,
  placed: StoreWithStorageGroup,
  type: StoreBackupType = 'normal',
): SimTime | null {
  const found = evs.backups.findLast(
    (one) => one.backupType === type && findSavedStore(one, placed) !== undefined,
  );
  return found?.endedAt ?? null;
}

/**
 * Returns the last log that a full backup of the present database and its incremental backups have saved, or
 * null if there is no such backup.
 */
export function findLastBackedUpLog(
  evs: ExchangeVirtualServer,
  placed: StoreWithStorageGroup,
): number | null {
  const { file } = placed.store;
  if (file === null) return null;
  const logSignature = placed.group.logs.signature;
  const isInChain = (backup: StoreBackup): boolean => {
    const saved = truncatesLogs(backup.backupType) ? findSavedStore(backup, placed) : undefined;
    return (
      saved?.signature === file.signature &&
      saved.logSignature === logSignature &&
      isBackupInHistory(backup, file)
    );
  };
  const full = evs.backups.findLast((backup) => backup.backupType === 'normal' && isInChain(backup));
  const last = full === undefined ? undefined : evs.backups.findLast(isInChain);
  return last === undefined ? null : (findSavedStore(last, placed)?.logs[1] ?? null);
}

/** Whether the backups and the logs in the log folder would restore a store to its present state (D-40). */
export function canRollForward(
  world: World,
  evs: ExchangeVirtualServer,
  placed: StoreWithStorageGroup,
  logs = listLogFiles(world, placed.group),
): boolean {
  const last = findLastBackedUpLog(evs, placed);
  if (last === null || placed.group.circularLogging === true) return false;
  return subtractRanges([[last + 1, getCurrentLog(world, placed.group)]], logs).length === 0;
}
