export * from './backup-history.ts';
export { getDefaultBackupPolicy, isDatabaseFault } from './backup-policy.ts';
export { findBackupSchedule, msUntilScheduledBackup } from './backup-schedules.ts';
export { listSelectedStores, RETAINED_BACKUPS } from './backups.ts';
export { type DataFile, findStoreAt, isDataFileLocked, listDatabases, listDataFiles } from './data-files.ts';
export {
  countEmptyMailboxes,
  getMailCompleteness,
  getShutdownState,
  listMissingLogs,
  toDatabaseImage,
  unusedDatabaseMb,
} from './database-files.ts';
export { toStreamingPath } from './database-sizes.ts';
export { type DatabaseTool, findToolDatabase, getToolProgram } from './database-tools.ts';
export { DEFAULT_BACKUP_TIME } from './default-backup.ts';
export { predictFreeSpaceTime } from './disk-space.ts';
export { dailyLogMb } from './log-growth.ts';
export {
  type FileLocation,
  getArchiveShare,
  getPartialCopyPath,
  isAtLocation,
  isInFolder,
  locateFile,
  looseFileMb,
  QUARANTINE_FOLDER,
} from './loose-files.ts';
export { findFileProblem } from './mounting.ts';
export * from './ranges.ts';
export { areStoresBackedUp, hasLostMail, listMailLosses, type MailLoss } from './recovery-status.ts';
export { findRestoreTarget } from './restores.ts';
export { getHostName, isStoreRunning } from './store-host.ts';
export * from './store-state.ts';
export {
  formatLogFileName,
  formatLogGeneration,
  getCheckpointLog,
  getCurrentLog,
  getLogPrefix,
  INITIAL_LOGS_MB,
  LOG_FILE_MB,
  listCommittedLogs,
  listLogFiles,
  logFolderMb,
} from './transaction-logs.ts';
