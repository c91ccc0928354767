import { type Expression, type Kysely, type SqlBool, sql } from 'kysely';
import type { Tables } from './tables.ts';

export type SqlValue = string | number | null;
export type SqlRow = Readonly<Record<string, SqlValue>>;

/** Builds typed queries on a database or within one of its transactions. */
export type Queries = Kysely<Tables>;

/** The rows of a table that meet a condition, or all its rows. */
export interface RowSelection {
  readonly table: string;
  readonly where?: Expression<SqlBool>;
}

/** Selects the rows that have one of the values in a column. */
export const selectRows = (table: string, column: string, values: readonly string[]): RowSelection => ({
  table,
  where: values.length > 0 ? sql`${sql.ref(column)} in (${sql.join(values)})` : sql.lit(false),
});

/** An open SQLite or PostgreSQL database. */
export interface Database {
  /**
   * SQLite has only one connection. Within a transaction, use the transaction's own query builder and wait for
   * nothing else, because every other query waits until the transaction ends.
   */
  readonly queries: Queries;
  /** The PostgreSQL schema that holds the tables, or null for SQLite. */
  readonly schema: string | null;
  tables(): Promise<readonly string[]>;
  /** Checks whether the database has run out of room to grow. The check writes temporary data. */
  isDiskFull(): Promise<boolean>;
  /** Throws a `DiskFullError` if the database is known to have less room than this. */
  requireSpace(bytes: number): Promise<void>;
  /** Empties SQLite's write-ahead log, which holds copies of deleted rows. Returns false if a backup is reading it. */
  checkpoint(): Promise<boolean>;
  /** Throws a `DatabaseDamagedError` if SQLite's file is empty or missing, which its cache can hide. */
  checkFile(): void;
  /** Runs a task while no other server runs one. `signal` ends the wait. */
  runExclusively<T>(task: () => Promise<T>, signal?: AbortSignal): Promise<T>;
  /** Streams the selected rows as of one point in time, without holding up any other query. */
  snapshot(selections: readonly RowSelection[]): AsyncIterable<readonly [table: string, row: SqlRow]>;
  /** Splits a selection into conditions, so that a statement with one of them holds up no other query for long. */
  split(selection: RowSelection): AsyncIterable<Expression<SqlBool>>;
  /** Runs SQL that the query builder cannot express, such as a pragma. Placeholders are `$1`, `$2` and so on. */
  all(text: string, ...values: readonly SqlValue[]): Promise<readonly SqlRow[]>;
  /** Notifies every process that uses this database, including this one. */
  publish(message: string): Promise<void>;
  /**
   * Registers a listener for published messages. It also receives `disconnected` and `reconnected`, and
   * messages sent between the two are lost.
   */
  subscribe(listener: (message: string) => void): void;
  close(): Promise<void>;
}

/** Removes the table types, for a query whose table or columns are known only at run time. */
export const untyped = (db: Queries) => db as unknown as Kysely<Record<string, SqlRow>>;

/** Databases limit the number of parameters in a statement. */
export const MAX_BATCH_SIZE = 500;

/** Splits rows into batches that each fit in one statement. */
export function* inBatches<Row>(rows: readonly Row[], size = MAX_BATCH_SIZE): Generator<readonly Row[]> {
  for (let first = 0; first < rows.length; first += size) yield rows.slice(first, first + size);
}
