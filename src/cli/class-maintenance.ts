import { isClutter } from '#courseware';
import {
  ADMINISTRATOR,
  ClassStore,
  chooseSnapshot,
  createBackup,
  type Database,
  DiskFullError,
  InstructorAccounts,
  replaceDatabase,
  setFilesAside,
  validateBackup,
} from '#server';
import {
  type Access,
  dataFolderOf,
  formatTime,
  openDatabaseAndRun,
  openStore,
  reportStorageError,
  type StorageOptions,
  snapshotsOf,
} from './class-storage.ts';
import { exitCodes, type Output } from './output.ts';

/** Runs a task, prints its message and closes the database. */
function runTask(
  options: StorageOptions,
  access: Access,
  output: Output,
  task: (database: Database) => Promise<string>,
): Promise<number> {
  return openDatabaseAndRun(options, access, output, async (database) => {
    output.line(await task(database));
    // On a full disk, SQLite cannot merge its write-ahead log. The log stays valid, so the task has succeeded.
    await database.close().catch((error: unknown) => {
      if (!(error instanceof DiskFullError)) throw error;
    });
    return exitCodes.ok;
  });
}

export const runBackupCommand = (file: string, options: StorageOptions, output: Output): Promise<number> =>
  runTask(options, 'shared', output, async (database) => {
    await createBackup(database, dataFolderOf(options), file, isClutter);
    return `The backup was saved to ${file}. Store the file securely because it contains personal data and signing keys.`;
  });

/** Returns the file to restore and a description of it. No data is touched until the file is known to be usable. */
async function chooseSource(file: string | undefined, options: StorageOptions, output: Output) {
  if (file !== undefined) {
    await validateBackup(file, dataFolderOf(options));
    return { path: file, name: 'The backup' };
  }
  const { path, takenAt, skipped } = await chooseSnapshot(snapshotsOf(options).folder);
  for (const problem of skipped) output.error(`Warning: ${problem}`);
  return { path, name: `The snapshot of ${formatTime(takenAt)}` };
}

/** Restores a backup or, without a file, the newest snapshot. */
export async function runRestoreCommand(
  file: string | undefined,
  options: StorageOptions,
  output: Output,
): Promise<number> {
  const snapshots = snapshotsOf(options);
  let aside: string | null = null;
  const setDamagedFilesAside = () => {
    aside = setFilesAside(snapshots.folder);
  };
  try {
    const { path, name } = await chooseSource(file, options, output);
    return await runTask(options, { setDamagedFilesAside }, output, async (database) => {
      aside = (await replaceDatabase(database, snapshots, path, file === undefined)) ?? aside;
      const classes = await (await ClassStore.open(database)).classes();
      const activities = new Set(classes.flatMap((one) => (one.kind === 'course' ? one.activities : [])));
      const standalone = classes.filter(({ id }) => !activities.has(id));
      const note = aside === null ? '' : `\nThe damaged data has been set aside in ${aside}`;
      return `${name} was restored. Courses, classes and exam sessions: ${standalone.length}. Start the server, and sign in with the password that was valid at that time.${note}`;
    });
  } catch (error) {
    return reportStorageError(error, options, output);
  }
}

export const runResetPasswordCommand = (options: StorageOptions, output: Output): Promise<number> =>
  runTask(options, 'shared', output, async (database) => {
    await openStore(database, options);
    const password = await new InstructorAccounts(database).setPassword(ADMINISTRATOR);
    return `New instructor password: ${password}\nSign in as admin. The administrator's other sessions have ended.`;
  });
