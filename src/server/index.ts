export { ADMINISTRATOR, InstructorAccounts } from './accounts/instructor-accounts.ts';
export { createBackup } from './backup/create-backup.ts';
export { chooseSnapshot, replaceDatabase, setFilesAside } from './backup/replace-database.ts';
export { validateBackup } from './backup/restore-backup.ts';
export { SnapshotFolder } from './backup/snapshot-folder.ts';
export type { SnapshotOptions } from './backup/snapshot-service.ts';
export { migrateWithSnapshot } from './backup/take-snapshot.ts';
export { type ClassServer, createClassServer } from './class-server.ts';
export type { QuizSource } from './course/quiz.ts';
export type { ScormPackager } from './course/scorm-route.ts';
export type { ExamSource } from './exam/exam-content.ts';
export type { HttpOptions } from './http/http-app.ts';
export {
  getToolUrls,
  type LtiSettings,
  ltiSettingsSchema,
  ltiStartupText,
  parseLtiSettings,
} from './lti/platforms.ts';
export { INVITATION_HOURS, RegistrationStore } from './lti/registration-store.ts';
export { ALL_INTERFACES } from './network/adapters.ts';
export { toOwnUrl } from './network/server-addresses.ts';
export { StallMonitor } from './stall-monitor.ts';
export { ClassStore } from './store/class-store.ts';
export { emptyDatabaseError, isEmpty } from './store/damage.ts';
export { isDataFolderLocked, openDataFolderDatabase } from './store/data-folder.ts';
export type { Database } from './store/database.ts';
export { findEncodingError, openPostgres } from './store/postgres.ts';
export { openSqlite } from './store/sqlite.ts';
export { DatabaseDamagedError, DiskFullError, StorageError } from './store/storage-error.ts';
export { VerifierProcess } from './verifier/verifier-process.ts';
