import { addToRecovery } from './add-to-recovery.ts';
import { backUpStores } from './back-up-stores.ts';
import { createRecoveryStorageGroup } from './create-recovery-storage-group.ts';
import { deleteDataFile, moveDataFile } from './data-files.ts';
import { deleteBackupSchedule } from './delete-backup-schedule.ts';
import { deleteLogFiles, moveLogFiles } from './log-files.ts';
import { recoverMailboxData } from './recover-mailbox-data.ts';
import { replayLogs } from './replay-logs.ts';
import { restoreStore } from './restore-store.ts';
import { runDatabaseTool } from './run-database-tool.ts';
import { scheduleBackup } from './schedule-backup.ts';
import { setStorageGroupProperties } from './set-storage-group-properties.ts';
import { setStoreProperties } from './set-store-properties.ts';
import { stopDatabaseTool } from './stop-database-tool.ts';

/** The commands that back up, restore and repair databases. */
export const databaseCommands = {
  backUpStores,
  scheduleBackup,
  deleteBackupSchedule,
  restoreStore,
  setStoreProperties,
  setStorageGroupProperties,
  createRecoveryStorageGroup,
  addToRecovery,
  recoverMailboxData,
  moveLogFiles,
  deleteLogFiles,
  moveDataFile,
  deleteDataFile,
  runDatabaseTool,
  replayLogs,
  stopDatabaseTool,
};
