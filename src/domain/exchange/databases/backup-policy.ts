import type { BackupPolicy } from './world.ts';

const databaseFaults: readonly unknown[] = [
  'badPage',
  'storeDamaged',
  'logMissing',
  'mailLoop',
  'dataDriveFull',
  'storeLeftDismounted',
  'tapeDrive',
];

/** The faults, commands and objectives that make the backups part of an exercise, by the field that names them. */
const databaseTopics: Readonly<Record<string, readonly unknown[]>> = {
  fault: databaseFaults,
  faultKind: databaseFaults,
  type: [
    'backUpStores',
    'scheduleBackup',
    'restoreStore',
    'createRecoveryStorageGroup',
    'setStorageGroupProperties',
    'runDatabaseTool',
    'replayLogs',
    'moveLogFiles',
    'deleteLogFiles',
    'moveDataFile',
    'deleteDataFile',
  ],
  kind: ['storesBackedUp', 'backupsScheduled', 'restoreMounted', 'logSpaceFree'],
};

/** Whether a fault leaves it to the administrator to recover a database or its logs. */
export const isDatabaseFault = (kind: string | undefined): boolean => databaseFaults.includes(kind);

function mentionsDatabases(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return Object.entries(value).some(
    ([key, inner]) =>
      key === 'logsFromMs' ||
      (Object.hasOwn(databaseTopics, key) && databaseTopics[key]?.includes(inner) === true) ||
      mentionsDatabases(inner),
  );
}

/**
 * Returns the backup policy of a level that does not state one. A default job would get in the way if any of
 * `parts`, such as the level's setup steps, faults and objectives, is about backups or database files.
 */
export const getDefaultBackupPolicy = (parts: readonly unknown[]): BackupPolicy =>
  mentionsDatabases(parts) ? 'none' : 'nightly';
