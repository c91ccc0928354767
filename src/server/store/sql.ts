import type { Kysely } from 'kysely';

/** A value in a table. */
export type Value = string | number | null;
export type Row = Readonly<Record<string, Value>>;

/** A statement with its values at `$1`, `$2` … */
export interface Statement {
  readonly text: string;
  readonly values: readonly Value[];
}

/** The few things that are asked of a database, so that a laptop and a large centre keep classes by the same statements. */
export interface Database {
  /** For migrations and restores. SQLite has a single connection, so do not use this while serving requests. */
  readonly kysely: Kysely<Record<string, Row>>;
  /** The PostgreSQL schema that holds the tables. */
  readonly schema: string | null;
  tables(): Promise<readonly string[]>;
  /** Streams the rows of these tables as of one point in time, while other processes keep writing. */
  snapshot(tables: readonly string[]): AsyncIterable<readonly [table: string, row: Row]>;
  all(text: string, ...values: readonly Value[]): Promise<readonly Row[]>;
  /** All of them or none. */
  together(statements: readonly Statement[]): Promise<void>;
  /** Tells every process that uses this database, this one too. */
  tell(news: string): Promise<void>;
  /** Also receives `disconnected` and `reconnected`. Notifications sent between the two are lost. */
  onNews(listener: (news: string) => void): void;
  close(): Promise<void>;
}

/** Most rows of one statement: databases limit the number of values. */
const ROWS = 500;

/** Statements that put rows into a table; `rest` says what becomes of rows that are there already. */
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
