import type { Kysely } from 'kysely';

export type Value = string | number | null;
export type Row = Readonly<Record<string, Value>>;

/** A SQL statement and the values for its placeholders (`$1`, `$2` and so on). */
export interface Statement {
  readonly text: string;
  readonly values: readonly Value[];
}

/** A minimal interface that lets the same SQL run on SQLite and PostgreSQL. */
export interface Database {
  /** For migrations and restores. SQLite has a single connection, so do not use this while serving requests. */
  readonly kysely: Kysely<Record<string, Row>>;
  /** The PostgreSQL schema that holds the tables. */
  readonly schema: string | null;
  tables(): Promise<readonly string[]>;
  /** Streams the rows of these tables as of one point in time, while other processes keep writing. */
  snapshot(tables: readonly string[]): AsyncIterable<readonly [table: string, row: Row]>;
  all(text: string, ...values: readonly Value[]): Promise<readonly Row[]>;
  /** Runs the statements atomically. */
  together(statements: readonly Statement[]): Promise<void>;
  /** Notifies every process that uses this database, including this one. */
  tell(news: string): Promise<void>;
  /**
   * The listener also receives `disconnected` and `reconnected`. Notifications sent between the two are lost.
   */
  onNews(listener: (news: string) => void): void;
  close(): Promise<void>;
}

/** Databases limit the number of parameters in a statement. */
const ROWS = 500;

/** Builds batched INSERT statements. `onConflict` is the clause that handles existing rows. */
export function insertsOf(
  table: string,
  columns: readonly string[],
  rows: readonly (readonly Value[])[],
  rest: string,
): readonly Statement[] {
  const statements: Statement[] = [];
  for (let first = 0; first < rows.length; first += ROWS) {
    const some = rows.slice(first, first + ROWS);
    const places = some.map(
      (row, index) => `(${row.map((_, place) => `$${index * columns.length + place + 1}`).join(', ')})`,
    );
    statements.push({
      text: `insert into ${table} (${columns.join(', ')}) values ${places.join(', ')} ${rest}`,
      values: some.flat(),
    });
  }
  return statements;
}
