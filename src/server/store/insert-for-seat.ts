import type { Insertable } from 'kysely';
import { type Queries, untyped } from './database.ts';
import type { SEAT_TABLES, Tables } from './tables.ts';

type SeatTable = (typeof SEAT_TABLES)[number];

/**
 * Adds a row that belongs to a seat, and fills in its `seat` and `class` columns. It does nothing if the seat has
 * been deleted or the row already exists.
 */
export async function insertForSeat<Table extends SeatTable>(
  db: Queries,
  table: Table,
  seat: string,
  row: Omit<Insertable<Tables[Table]>, 'seat' | 'class'>,
): Promise<void> {
  const entries = Object.entries(row);
  // PostgreSQL cannot infer the type of a parameter in a select list, so numbers need a cast.
  const source = db
    .selectFrom('seats')
    .select(['id', 'class'])
    .select(({ cast, val }) =>
      entries.map(([column, value]) =>
        cast(val(value), typeof value === 'number' ? 'bigint' : 'text').as(column),
      ),
    )
    .where('id', '=', seat);
  await untyped(db)
    .insertInto<string>(table)
    .columns(['seat', 'class', ...entries.map(([column]) => column)])
    .expression(source)
    .onConflict((conflict) => conflict.doNothing())
    .execute();
}
