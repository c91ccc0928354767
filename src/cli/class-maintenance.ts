import { isClutter } from '#courseware';
import {
  ADMINISTRATOR,
  ClassStore,
  createBackup,
  type Database,
  DiskFullError,
  InstructorAccounts,
  restoreBackup,
} from '#server';
import { dataFolderOf, openDatabaseAndRun, type StorageOptions } from './class-storage.ts';
import { exitCodes, type Output } from './output.ts';

/** Runs a task, prints its message and closes the database. */
function runTask(
  options: StorageOptions,
  access: 'exclusive' | 'shared',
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

export const runRestoreCommand = (file: string, options: StorageOptions, output: Output): Promise<number> =>
  runTask(options, 'exclusive', output, async (database) => {
    await restoreBackup(database, dataFolderOf(options), file);
    const classes = await (await ClassStore.open(database)).classes();
    return `The backup was restored. Total number of classes and exam sessions: ${classes.length}. Sign in with the password that was valid when the backup was created.`;
  });

export const runResetPasswordCommand = (options: StorageOptions, output: Output): Promise<number> =>
  runTask(options, 'shared', output, async (database) => {
    await ClassStore.open(database);
    const password = await new InstructorAccounts(database).setPassword(ADMINISTRATOR);
    return `New instructor password: ${password}\nSign in as admin. The administrator's other sessions have ended.`;
  });
