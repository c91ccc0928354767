import {
  CompiledQuery,
  type DatabaseConnection,
  Kysely,
  SqliteAdapter,
  type SqliteDatabase,
  SqliteDriver,
  SqliteIntrospector,
  SqliteQueryCompiler,
} from 'kysely';
import type { Database, Queries, SqlRow, SqlValue } from './database.ts';
import { explainDiskError, isDiskFull } from './disk-space.ts';
import { connectSqlite, type SqliteConnection, type SqliteStatement } from './sqlite-driver.ts';

const SNAPSHOT_BATCH = 100;
/** Matches the statements that can return rows, for a driver that does not report it. */
const READER_PATTERN = /^(?:select|with|pragma)\b|\breturning\b/i;

/** Opens a single-file database. Notifications reach only this process. */
export function openSqlite(file: string): Database {
  const connection = connectSqlite(file);
  // Commits survive a power failure, and deleted names and secrets are overwritten.
  connection.exec(
    'pragma busy_timeout = 5000; pragma journal_mode = wal; pragma synchronous = full; pragma secure_delete = on',
  );
  const queries: Queries = new Kysely({
    dialect: {
      createAdapter: () => new TransactionalDdlAdapter(),
      createDriver: () => new SharedFileDriver({ database: withStatementCache(connection, file) }),
      createIntrospector: (db) => new SqliteIntrospector(db),
      createQueryCompiler: () => new NumberedParameterCompiler(),
    },
  });
  const all: Database['all'] = async (text, ...values) =>
    (await queries.executeQuery<SqlRow>(CompiledQuery.raw(text, [...values]))).rows;
  const listeners = new Set<(message: string) => void>();
  return {
    queries,
    schema: null,
    all,
    tables: async () =>
      (await all("select name from sqlite_master where type = 'table'")).map((row) => String(row['name'])),
    isDiskFull: async () => file !== ':memory:' && isDiskFull(file),
    async *snapshot(tables) {
      await all('begin');
      try {
        for (const table of tables) yield* rowsOf(all, table);
      } finally {
        await all('rollback').catch(() => {});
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
      await all('pragma wal_checkpoint(truncate)');
      connection.close();
    },
  };
}

async function* rowsOf(all: Database['all'], table: string): AsyncGenerator<readonly [string, SqlRow]> {
  const query = `select rowid as row_id, * from ${table} where rowid > $1 order by rowid limit ${SNAPSHOT_BATCH}`;
  for (let after: SqlValue | undefined = 0; after !== undefined; ) {
    const rows = await all(query, after);
    for (const { row_id: _, ...row } of rows) yield [table, row];
    after = rows.at(-1)?.['row_id'];
  }
}

/** Adapts a connection to the interface that Kysely expects, and prepares each statement only once. */
function withStatementCache(connection: SqliteConnection, file: string): SqliteDatabase {
  const prepared = new Map<string, SqliteStatement>();
  const execute = <T>(values: readonly unknown[], method: (parameters: object) => T): T => {
    try {
      return method(Object.fromEntries(values.map((value, index) => [index + 1, value])));
    } catch (error) {
      throw explainDiskError(error as Error, file);
    }
  };
  return {
    prepare(text) {
      const statement = prepared.get(text) ?? connection.prepare(text);
      prepared.set(text, statement);
      const all = (values: readonly unknown[]) => execute(values, (parameters) => statement.all(parameters));
      return {
        reader: statement.reader ?? READER_PATTERN.test(text),
        all,
        run: (values) => execute(values, (parameters) => statement.run(parameters)),
        iterate: (values) => all(values).values(),
      };
    },
    close: () => connection.close(),
  };
}

/** A driver for a file that maintenance commands can write to while a server is running. */
class SharedFileDriver extends SqliteDriver {
  /** Waits for the write lock now. A transaction that has already read would fail instead of waiting. */
  override async beginTransaction(connection: DatabaseConnection): Promise<void> {
    await connection.executeQuery(CompiledQuery.raw('begin immediate'));
  }

  override async rollbackTransaction(connection: DatabaseConnection): Promise<void> {
    // After errors such as a full disk, SQLite has already rolled back.
    await super.rollbackTransaction(connection).catch(() => {});
  }
}

/** Makes Kysely apply migrations within a transaction. */
class TransactionalDdlAdapter extends SqliteAdapter {
  override get supportsTransactionalDdl(): boolean {
    return true;
  }
}

/** Uses the same placeholders as PostgreSQL. */
class NumberedParameterCompiler extends SqliteQueryCompiler {
  protected override getCurrentParameterPlaceholder(): string {
    return `$${this.numParameters}`;
  }
}
