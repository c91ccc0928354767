import type { Kysely } from 'kysely';

export type SqlValue = string | number | null;
export type SqlRow = Readonly<Record<string, SqlValue>>;

/** A SQL statement and the values for its placeholders (`$1`, `$2` and so on). */
export interface Statement {
  readonly text: string;
  readonly values: readonly SqlValue[];
}

/** A minimal interface that lets the same SQL run on SQLite and PostgreSQL. */
export interface Database {
  /** A query builder for migrations and restores. SQLite has one connection, so never use it in requests. */
  readonly kysely: Kysely<Record<string, SqlRow>>;
  /** The PostgreSQL schema that holds the tables, or null for SQLite. */
  readonly schema: string | null;
  tables(): Promise<readonly string[]>;
  /** Streams the rows of these tables as of one point in time, while other processes keep writing. */
  snapshot(tables: readonly string[]): AsyncIterable<readonly [table: string, row: SqlRow]>;
  all(text: string, ...values: readonly SqlValue[]): Promise<readonly SqlRow[]>;
  /** Runs the statements atomically. */
  transaction(statements: readonly Statement[]): Promise<void>;
  /** Notifies every process that uses this database, including this one. */
  publish(message: string): Promise<void>;
  /**
   * Registers a listener for published messages. It also receives `disconnected` and `reconnected`, and
   * messages sent between the two are lost.
   */
  subscribe(listener: (message: string) => void): void;
  close(): Promise<void>;
}

/** The batch size for inserts, because databases limit the number of parameters in a statement. */
const MAX_ROWS_PER_INSERT = 500;

/** Builds batched INSERT statements. `onConflict` is the clause that handles existing rows. */
export function buildInserts(
  table: string,
  columns: readonly string[],
  rows: readonly (readonly SqlValue[])[],
  onConflict: string,
): readonly Statement[] {
  const statements: Statement[] = [];
  for (let first = 0; first < rows.length; first += MAX_ROWS_PER_INSERT) {
    const batch = rows.slice(first, first + MAX_ROWS_PER_INSERT);
    const placeholders = batch.map(
      (row, index) => `(${row.map((_, column) => `$${index * columns.length + column + 1}`).join(', ')})`,
    );
    statements.push({
      text: `insert into ${table} (${columns.join(', ')}) values ${placeholders.join(', ')} ${onConflict}`,
      values: batch.flat(),
    });
  }
  return statements;
}
