export * from './backup-history.ts';
export { findBackupSchedule, msUntilScheduledBackup } from './backup-schedules.ts';
export { listSelectedStores, RETAINED_BACKUPS } from './backups.ts';
export {
  countEmptyMailboxes,
  getDatabaseFile,
  getMailCompleteness,
  getPartialCopyPath,
  getShutdownState,
  listMissingLogs,
  toDatabaseImage,
  unusedDatabaseMb,
  withDatabaseSize,
} from './database-files.ts';
export { type DatabaseTool, getToolProgram } from './database-tools.ts';
export { predictFreeSpaceTime } from './disk-space.ts';
export { dailyLogMb } from './log-growth.ts';
export {
  type FileLocation,
  getArchiveShare,
  isAtLocation,
  isInFolder,
  locateFile,
  looseFileMb,
  QUARANTINE_FOLDER,
} from './loose-files.ts';
export { findFileProblem } from './mounting.ts';
export * from './ranges.ts';
export { hasLostMail, listMailLosses, type MailLoss } from './recovery-status.ts';
export { findRestoreTarget } from './restores.ts';
export { getHostName, isStoreRunning } from './store-host.ts';
export {
  formatLogFileName,
  formatLogGeneration,
  getCheckpointLog,
  getCurrentLog,
  getLogPrefix,
  getLogStream,
  INITIAL_LOGS_MB,
  LOG_FILE_MB,
  listCommittedLogs,
  listLogFiles,
  logFolderMb,
} from './transaction-logs.ts';
