import { sql } from 'kysely';
import { type Queries, type RowSelection, untyped } from './database.ts';
import { CLASS_TABLES, SEAT_TABLES } from './tables.ts';

/*
 * Removed rows stay in their tables, so that migrations and backups include them. Their keys get the prefix
 * `<class ID>/<history entry>/`, which hides them from every lookup and frees the keys for new rows.
 */

/** No ID contains this character. */
const SEPARATOR = '/';

/** A `like` pattern that matches the key of any removed row. */
export const REMOVED_KEY_PATTERN = `%${SEPARATOR}%`;

/** Returns the key prefix of the rows that one history entry removed or, without `n`, that any entry removed. */
export const getRemovalPrefix = (classId: string, n?: number): string =>
  [classId, ...(n === undefined ? [] : [n]), ''].join(SEPARATOR);

export const isRemovedKey = (key: string): boolean => key.includes(SEPARATOR);

type KeyedTable = (typeof CLASS_TABLES)[number] | 'classes' | 'lti_seats';

/** The key columns of each table. The first one identifies a removed row. */
const KEY_COLUMNS = new Map<KeyedTable, readonly [string, ...string[]]>([
  ...CLASS_TABLES.map((table) => [table, ['class']] as const),
  ...SEAT_TABLES.map((table) => [table, ['class', 'seat']] as const),
  ['activity_seats', ['class', 'seat', 'trainee']],
  ['seats', ['class', 'id', 'token', 'asks']],
  ['classes', ['id']],
  ['lti_seats', ['seat']],
]);

const startsWith = (column: string, prefix: string) =>
  sql<boolean>`substr(${sql.ref(column)}, 1, ${sql.lit(prefix.length)}) = ${prefix}`;

const withoutPrefix = (column: string, prefix: string) =>
  sql<string>`substr(${sql.ref(column)}, ${sql.lit(prefix.length + 1)})`;

/** Starts an update that adds the prefix to the keys of a table's rows. */
function hide(db: Queries, table: KeyedTable, prefix: string) {
  const columns = KEY_COLUMNS.get(table) ?? [];
  return untyped(db)
    .updateTable<string>(table)
    .set(Object.fromEntries(columns.map((column) => [column, sql<string>`${prefix} || ${sql.ref(column)}`])));
}

/** Removes seats with everything that belongs to them. Call it within a transaction. */
export async function hideSeats(db: Queries, prefix: string, ids: readonly string[]): Promise<void> {
  for (const table of [...SEAT_TABLES, 'lti_seats'] as const)
    await hide(db, table, prefix).where('seat', 'in', ids).execute();
  await hide(db, 'seats', prefix).where('id', 'in', ids).execute();
}

/** Removes a course's activity with its seats and adjustments. Call it within a transaction. */
export async function hideActivity(db: Queries, prefix: string, id: string): Promise<void> {
  const seats = untyped(db).selectFrom('seats').select('id').where('class', '=', id);
  await hide(db, 'lti_seats', prefix).where('seat', 'in', seats).execute();
  await hide(db, 'adjustments', prefix)
    .where('activity', '=', id)
    .where('seat', 'not like', REMOVED_KEY_PATTERN)
    .execute();
  for (const table of CLASS_TABLES) await hide(db, table, prefix).where('class', '=', id).execute();
  await hide(db, 'classes', prefix).where('id', '=', id).execute();
}

/** Lists removed seats under their original keys. `trainee` is null for a seat that is not in a course's activity. */
export function listHiddenSeats(db: Queries, prefix: string) {
  return db
    .selectFrom('seats')
    .leftJoin('activity_seats', 'activity_seats.seat', 'seats.id')
    .select([
      'called',
      withoutPrefix('seats.id', prefix).as('id'),
      withoutPrefix('seats.class', prefix).as('classId'),
      withoutPrefix('trainee', prefix).$castTo<string | null>().as('trainee'),
    ])
    .where(startsWith('seats.class', prefix))
    .execute();
}

/** Returns the numbers of a class's history entries whose removed rows still exist. */
export async function listRestorableEntries(db: Queries, classId: string): Promise<ReadonlySet<number>> {
  const prefix = getRemovalPrefix(classId);
  const rows = await db
    .selectFrom('seats')
    .select('class as key')
    .where(startsWith('class', prefix))
    .union(db.selectFrom('classes').select('id as key').where(startsWith('id', prefix)))
    .execute();
  return new Set(rows.map(({ key }) => Number.parseInt(key.slice(prefix.length), 10)));
}

/** Gives removed rows their keys back. Call it within a transaction, and only if no seat or class has those keys. */
export async function restoreRows(db: Queries, prefix: string): Promise<void> {
  const seats = db
    .selectFrom('seats')
    .select(withoutPrefix('id', prefix).as('id'))
    .where(startsWith('id', prefix));
  // A desk's last upload can be written just after its seat was removed. Adjustments are not leftovers,
  // because they return with their activity.
  for (const table of [...SEAT_TABLES, 'lti_seats'] as const)
    if (table !== 'adjustments') await db.deleteFrom(table).where('seat', 'in', seats).execute();
  // The LMS may have received a different grade in the meantime.
  await db.updateTable('lti_seats').set({ seen: '', sent: '' }).where(startsWith('seat', prefix)).execute();
  for (const [table, columns] of KEY_COLUMNS)
    await untyped(db)
      .updateTable<string>(table)
      .set(Object.fromEntries(columns.map((column) => [column, withoutPrefix(column, prefix)])))
      .where(startsWith(columns[0], prefix))
      .execute();
}

/** Makes removed rows impossible to restore. Call it within a transaction, and then delete the other rows. */
export async function deleteRemovedOwners(db: Queries, prefix: string): Promise<void> {
  await db.deleteFrom('seats').where(startsWith('class', prefix)).execute();
  await db.deleteFrom('classes').where(startsWith('id', prefix)).execute();
}

export const selectRemovedRows = (prefix: string): readonly RowSelection[] =>
  [...KEY_COLUMNS].map(([table, [key]]) => ({ table, where: startsWith(key, prefix) }));
