/** `node` is the node that hosts the server. */
type ServerEvent = { server: string; node: string };
type GroupEvent = ServerEvent & { storageGroup: string };
type StoreEvent = GroupEvent & { store: string };
/** `on` is the computer that runs Backup. */
type BackupEvent = ServerEvent & { on: string; backupType: string };
/** `leftLogFolder` is present if the files were removed from the storage group's log folder. */
type LogFilesEvent = {
  server: string;
  storageGroup: string;
  logs: number;
  path: string;
  leftLogFolder?: true;
};

/** The payload of each event that this subject logs. */
export interface DatabaseEvents {
  /** A full log drive took a storage group's databases offline: V-82 (428), V-77 (9519). */
  'exchange.logDriveFull': { evs: string; node: string };
  'exchange.remounted': { evs: string; node: string };
  'storeBackup.started': BackupEvent;
  /** `omitted` has one line for each store that the backup did not include, if there are any. */
  'storeBackup.completed': BackupEvent & { omitted?: string };
  'storeBackup.failed': BackupEvent;
  'storeBackup.storeFailed': BackupEvent & { store: string; backupProblem: string };
  /** A scheduled backup did not start because its computer was down or another backup was active. */
  'storeBackup.missed': { server: string; on: string; job: string };
  'logs.truncated': GroupEvent & { logs: number };
  'logs.notTruncated': GroupEvent;
  'logs.replayed': StoreEvent & { logs: number };
  'logs.missing': StoreEvent & { file: string };
  /** A virus scanner moved a log file from `path` to `folder` (K-7). */
  'logs.quarantined': StoreEvent & { file: string; path: string; folder: string };
  /** Recovery stopped because these generations are missing (D-42). */
  'logs.gapFound': StoreEvent & { first: number; last: number };
  'logs.deleted': LogFilesEvent;
  'logs.transferred': LogFilesEvent;
  'database.badPage': StoreEvent & { path: string };
  'database.damaged': StoreEvent & { path: string };
  'database.driveFull': StoreEvent & { path: string };
  /** A failed mount under rules version 11, which did not record the reason. */
  'database.notMounted': StoreEvent;
  /** `mountProblem` is the reason code with which a mount command is rejected. */
  'database.mountFailed': StoreEvent & { path: string; mountProblem: string };
  'database.createdEmpty': StoreEvent;
  /** Hard recovery replayed the creation of an empty database over the restored one (D-119). */
  'database.recreated': StoreEvent;
  'database.restored': StoreEvent & { on: string };
  'database.merged': StoreEvent;
  'database.toolFinished': StoreEvent & { job: string; tool: string; errors: number };
  /** A tool finished its work on a database that no store uses. */
  'database.copyProcessed': ServerEvent & { path: string; job: string; tool: string; errors: number };
  'database.defragStarted': StoreEvent;
  'database.defragFinished': StoreEvent & { megabytes: number };
  /** Users found their mailboxes empty (D-61). */
  'users.mailMissing': { evs: string; users: number };
  'file.deleted': { path: string };
  'file.copied': { path: string; destination: string };
  'file.moved': { path: string; destination: string };
  'volume.nearlyFull': { node: string; volume: string };
}
