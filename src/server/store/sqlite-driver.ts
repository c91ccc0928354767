import { createRequire } from 'node:module';
import { StorageError } from './storage-error.ts';

/** The subset of the API that libsql and `node:sqlite` have in common. */
export interface SqliteConnection {
  exec(sql: string): void;
  prepare(sql: string): SqliteStatement;
  close(): void;
}

export interface SqliteStatement {
  /** Whether the statement returns rows. Only libsql has this property, and requires `run` if it is false. */
  readonly reader?: boolean;
  all(parameters: object): unknown[];
  run(parameters: object): { readonly changes: number; readonly lastInsertRowid: number };
}

type Driver = new (file: string) => SqliteConnection;

const require = createRequire(import.meta.url);

/**
 * Loads the native driver on first use. Where libsql has no build, as on Windows on Arm, Node's own is used.
 */
function loadDriver(): Driver {
  try {
    return require('libsql') as Driver;
  } catch (error) {
    const [reason] = (error as Error).message.split('\n');
    const builtIn = process.getBuiltinModule('node:sqlite') as { DatabaseSync: Driver } | undefined;
    if (builtIn !== undefined) return builtIn.DatabaseSync;
    throw new StorageError(
      `No SQLite driver is available for ${process.platform}-${process.arch} (${reason}). If you installed the package offline, npm skipped the driver. Install it again online, install Node.js 22.13 or later, or use --postgres.`,
    );
  }
}

export function connectSqlite(file: string): SqliteConnection {
  const Connection = loadDriver();
  return new Connection(file);
}
