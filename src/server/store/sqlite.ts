import { Kysely, SqliteAdapter, type SqliteDatabase, SqliteDialect, SqliteQueryCompiler } from 'kysely';
import type { Database, SqlRow, SqlValue } from './sql.ts';
import { connectSqlite, type SqliteConnection, type SqliteStatement } from './sqlite-driver.ts';

type Execute = (text: string, values: readonly unknown[]) => SqlRow[];

const SNAPSHOT_BATCH = 100;

/** Opens a single-file database. Notifications reach only this process. */
export function openSqlite(file: string): Database {
  const connection = connectSqlite(file);
  // Commits survive a power failure, and deleted names and secrets are overwritten.
  connection.exec(
    'pragma busy_timeout = 5000; pragma journal_mode = wal; pragma synchronous = full; pragma secure_delete = on',
  );
  const execute = executor(connection);
  const listeners = new Set<(message: string) => void>();
  return {
    kysely: new Kysely({ dialect: new MigrationDialect(execute) }),
    schema: null,
    tables: async () =>
      execute("select name from sqlite_master where type = 'table'", []).map((row) => String(row['name'])),
    all: async (text, ...values) => execute(text, values),
    async transaction(statements) {
      connection.exec('begin immediate');
      try {
        for (const { text, values } of statements) execute(text, values);
        connection.exec('commit');
      } catch (error) {
        rollBack(connection);
        throw error;
      }
    },
    async *snapshot(tables) {
      connection.exec('begin');
      try {
        for (const table of tables) yield* rowsOf(execute, table);
      } finally {
        rollBack(connection);
      }
    },
    async publish(message) {
      for (const listener of listeners) listener(message);
    },
    subscribe(listener) {
      listeners.add(listener);
    },
    async close() {
      // Flush the WAL now, because libsql defers the real close until garbage collection.
      execute('pragma wal_checkpoint(truncate)', []);
      connection.close();
    },
  };
}

function executor(connection: SqliteConnection): Execute {
  const prepared = new Map<string, SqliteStatement>();
  return (text, values) => {
    const statement = prepared.get(text) ?? connection.prepare(text);
    prepared.set(text, statement);
    const parameters = Object.fromEntries(values.map((value, index) => [String(index + 1), value]));
    if (statement.reader !== false) return statement.all(parameters) as SqlRow[];
    statement.run(parameters);
    return [];
  };
}

function rollBack(connection: SqliteConnection): void {
  try {
    connection.exec('rollback');
  } catch {
    // After errors such as a full disk, SQLite has already rolled back.
  }
}

function* rowsOf(execute: Execute, table: string): Generator<readonly [string, SqlRow]> {
  const query = `select rowid as row_id, * from ${table} where rowid > $1 order by rowid limit ${SNAPSHOT_BATCH}`;
  for (let after: SqlValue | undefined = 0; after !== undefined; ) {
    const rows = execute(query, [after]);
    for (const { row_id: _, ...row } of rows) yield [table, row];
    after = rows.at(-1)?.['row_id'];
  }
}

/** Runs Kysely on our connection, with numbered parameters and with schema changes inside the transaction. */
class MigrationDialect extends SqliteDialect {
  constructor(execute: Execute) {
    const prepare = (text: string) => ({
      reader: true,
      all: (values: readonly unknown[]) => execute(text, values),
    });
    // Kysely calls only `all` on a statement that reports itself as a reader.
    super({ database: { prepare, close: () => {} } as unknown as SqliteDatabase });
  }

  override createAdapter(): SqliteAdapter {
    return new (class extends SqliteAdapter {
      override get supportsTransactionalDdl(): boolean {
        return true;
      }
    })();
  }

  override createQueryCompiler(): SqliteQueryCompiler {
    return new (class extends SqliteQueryCompiler {
      protected override getCurrentParameterPlaceholder(): string {
        return `$${this.numParameters}`;
      }
    })();
  }
}
