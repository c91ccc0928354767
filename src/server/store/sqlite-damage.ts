import { statSync } from 'node:fs';
import { explainDiskError } from './disk-space.ts';
import { connectSqlite } from './sqlite-driver.ts';
import { DatabaseDamagedError } from './storage-error.ts';

const corruptFileError = (file: string) => new DatabaseDamagedError(`The file ${file} is corrupt.`, true);

/** Returns a `StorageError` if damage or a lack of space caused a SQLite error, and otherwise the error itself. */
export const explainSqliteError = (error: Error, file: string): Error =>
  /not a database|image is malformed|malformed database/.test(error.message)
    ? corruptFileError(file)
    : explainDiskError(error, file);

/** SQLite would treat an empty or missing file as a new database, and delete its write-ahead log. */
export function requireContent(file: string): void {
  const size = statSync(file, { throwIfNoEntry: false })?.size;
  if (!size) throw new DatabaseDamagedError(`The file ${file} is ${size === 0 ? 'empty' : 'missing'}.`, true);
}

/** Throws a `DatabaseDamagedError` if a file fails a check. `integrity_check` also compares the indexes. */
export function requireIntact(file: string, check: 'quick_check' | 'integrity_check'): void {
  requireContent(file);
  // Windows cannot move an open file. libsql closes a file when it is detached, but a connection only later.
  const connection = connectSqlite(':memory:');
  try {
    connection.exec(`pragma busy_timeout = 5000; attach '${file.replaceAll("'", "''")}' as checked`);
    try {
      const [result] = connection.prepare(`pragma checked.${check}(1)`).all({}) as Record<string, unknown>[];
      if (result?.[check] !== 'ok') throw corruptFileError(file);
    } finally {
      connection.exec('detach checked');
    }
  } catch (error) {
    throw explainSqliteError(error as Error, file);
  } finally {
    connection.close();
  }
}
