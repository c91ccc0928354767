import { accessSync, chmodSync, closeSync, constants, existsSync, mkdirSync, openSync } from 'node:fs';
import { join } from 'node:path';
import type { Database } from './database.ts';
import { explainDiskError } from './disk-space.ts';
import { openSqlite } from './sqlite.ts';
import { connectSqlite } from './sqlite-driver.ts';
import { StorageError } from './storage-error.ts';

/** Owner-only file and folder permissions. The database holds the signing keys and the trainees' names. */
export const OWNER_ONLY_MODES = { file: 0o600, folder: 0o700 };

const LOCK_FILE = 'server.lock';
const LOCKED = /database is locked/;

/**
 * Opens the SQLite database in a data folder. `exclusive` access creates it if necessary and keeps other
 * servers out. `shared` access is for maintenance commands, which may run alongside a server.
 */
export async function openDataFolderDatabase(
  folder: string,
  access: 'exclusive' | 'shared',
): Promise<Database> {
  const file = join(folder, 'classes.db');
  let unlock = () => {};
  try {
    if (access === 'exclusive') {
      mkdirSync(folder, { recursive: true, mode: OWNER_ONLY_MODES.folder });
      unlock = lockFolder(folder);
      restrict(file);
    } else accessSync(file, constants.R_OK | constants.W_OK);
    const database = openSqlite(file);
    const [check] = await database.all('pragma quick_check(1)');
    if (check?.['quick_check'] !== 'ok') throw new Error('database disk image is malformed');
    return { ...database, close: () => database.close().finally(unlock) };
  } catch (error) {
    unlock();
    const cause = explainDiskError(error as Error, file);
    throw cause instanceof StorageError ? cause : new StorageError(explain(cause, folder, file));
  }
}

/**
 * Locks the folder against other servers and returns a function that unlocks it. It uses a SQLite lock, which
 * the operating system releases even if the process is killed.
 */
function lockFolder(folder: string): () => void {
  const file = join(folder, LOCK_FILE);
  restrict(file);
  const connection = connectSqlite(file);
  connection.exec('pragma journal_mode = memory; begin exclusive');
  return () => {
    connection.exec('rollback');
    connection.close();
  };
}

/** Whether a server is using the folder. */
export function isDataFolderLocked(folder: string): boolean {
  try {
    if (existsSync(join(folder, LOCK_FILE))) lockFolder(folder)();
    return false;
  } catch (error) {
    return LOCKED.test((error as Error).message);
  }
}

/**
 * Makes a database file and its WAL files owner-only, creating the file if necessary. SQLite gives new WAL
 * files the permissions of the database file.
 */
function restrict(file: string): void {
  if (!existsSync(file)) closeSync(openSync(file, 'a', OWNER_ONLY_MODES.file));
  accessSync(file, constants.R_OK | constants.W_OK);
  for (const path of [file, `${file}-wal`, `${file}-shm`].filter(existsSync)) {
    try {
      chmodSync(path, OWNER_ONLY_MODES.file);
    } catch (error) {
      // FAT drives and some network shares have no file modes.
      if (!['EPERM', 'ENOTSUP'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
    }
  }
}

function explain({ message, code, syscall }: NodeJS.ErrnoException, folder: string, file: string): string {
  if (LOCKED.test(message))
    return `Another class server is using ${folder}. Stop it, choose a different --data folder, or use --postgres to run several servers.`;
  if (/not a database|malformed/.test(message))
    return `The database ${file} is damaged. Restore a backup into a new folder with "cluster-room class restore FILE --data FOLDER".`;
  if (code === 'ENOENT' && syscall === 'access')
    return `There is no class database in ${folder}. Specify the server's --data folder or --postgres address.`;
  return `The data folder ${folder} cannot be used (${message}). Check its path and permissions, or choose a different --data folder.`;
}
