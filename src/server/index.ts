export { createBackup } from './backup/create-backup.ts';
export { restoreBackup } from './backup/restore-backup.ts';
export { type ClassServer, makeClassServer } from './class-server.ts';
export type { ExamSource } from './exam/full-paper.ts';
export type { HttpOptions } from './http-app.ts';
export { InstructorAccount } from './instructor-account.ts';
export { JudgeProcess } from './judge/judge-process.ts';
export {
  type LtiSettings,
  ltiSettingsSchema,
  ltiStartupText,
  readLtiSettings,
  toolAddresses,
} from './lti/platforms.ts';
export { ClassStore } from './store/class-store.ts';
export { openDataFolder } from './store/data-folder.ts';
export { openPostgres } from './store/postgres.ts';
export type { Database } from './store/sql.ts';
export { openSqlite } from './store/sqlite.ts';
export { StorageError } from './store/storage-error.ts';
