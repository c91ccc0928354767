import { type Expression, sql } from 'kysely';
import { lockClass } from './class-rows.ts';
import { type Queries, type RowSelection, untyped } from './database.ts';
import { CLASS_TABLES, SEAT_TABLES } from './tables.ts';

/*
 * Removed rows stay in their tables, so that migrations and backups include them. Their keys get the prefix
 * `<class ID>/<history entry>/`, which hides them from every lookup and frees the keys for new rows.
 *
 * An activity can be too large for one transaction. Its own rows and its links to the course move in one, which
 * decides whether it exists. Its seats move one at a time while it does not exist, under a `DetachedRows` lease.
 */

/** No ID contains this character. */
const SEPARATOR = '/';

/** A `like` pattern that matches the key of any removed row. */
export const REMOVED_KEY_PATTERN = `%${SEPARATOR}%`;

/** Returns the key prefix of the rows that one history entry removed or, without `n`, that any entry removed. */
export const getRemovalPrefix = (classId: string, n?: number): string =>
  [classId, ...(n === undefined ? [] : [n]), ''].join(SEPARATOR);

export const isRemovedKey = (key: string): boolean => key.includes(SEPARATOR);

/** Returns the key that a row has when it is not removed. */
export const getOriginalKey = (key: string): string => key.slice(key.lastIndexOf(SEPARATOR) + 1);

type KeyedTable = (typeof CLASS_TABLES)[number] | 'classes' | 'lti_seats';

/** The key columns of each table. The first one identifies a removed row. */
const KEY_COLUMNS = new Map<KeyedTable, readonly [string, ...string[]]>([
  ...CLASS_TABLES.map((table) => [table, ['class']] as const),
  ...SEAT_TABLES.map((table) => [table, ['class', 'seat']] as const),
  ['activity_seats', ['class', 'seat', 'trainee']],
  ['seats', ['class', 'id', 'token']],
  ['classes', ['id']],
  ['lti_seats', ['seat']],
]);

const startsWith = (column: string, prefix: string) =>
  sql<boolean>`substr(${sql.ref(column)}, 1, ${sql.lit(prefix.length)}) = ${prefix}`;

/** Matches the rows that have a key, whether or not they are removed. */
export const selectKeyCopies = (column: string, key: string) =>
  sql<boolean>`(${sql.ref(column)} = ${key} or ${sql.ref(column)} like ${`%${SEPARATOR}${key}`})`;

const withoutPrefix = (column: string, prefix: string) =>
  sql<string>`substr(${sql.ref(column)}, ${sql.lit(prefix.length + 1)})`;

/** The tables that move with a seat of an activity. Links and adjustments move with the activity. */
const WORK_TABLES = [
  ...SEAT_TABLES.filter((table) => table !== 'activity_seats' && table !== 'adjustments'),
  'lti_seats',
] as const;
const ALL_SEAT_TABLES = [...SEAT_TABLES, 'lti_seats'] as const;
/** The tables that move with an activity. Each has an index on `class`. */
const ACTIVITY_TABLES = CLASS_TABLES.filter(
  (table) => table !== 'seats' && table !== 'adjustments' && !WORK_TABLES.some((other) => other === table),
);

function changeKeys(db: Queries, table: KeyedTable, change: (column: string) => Expression<string>) {
  const columns = KEY_COLUMNS.get(table) ?? [];
  return untyped(db)
    .updateTable<string>(table)
    .set(Object.fromEntries(columns.map((column) => [column, change(column)])));
}

/** Starts an update that adds the prefix to the keys of a table's rows. */
const hide = (db: Queries, table: KeyedTable, prefix: string) =>
  changeKeys(db, table, (column) => sql<string>`${prefix} || ${sql.ref(column)}`);

/** Starts an update that gives a table's rows their keys back. */
const unhide = (db: Queries, table: KeyedTable, prefix: string) =>
  changeKeys(db, table, (column) => withoutPrefix(column, prefix));

/** Removes seats with everything that belongs to them. Call it within a transaction. */
export async function hideSeats(db: Queries, prefix: string, ids: readonly string[]): Promise<void> {
  for (const table of ALL_SEAT_TABLES) await hide(db, table, prefix).where('seat', 'in', ids).execute();
  await hide(db, 'seats', prefix).where('id', 'in', ids).execute();
}

/** Deletes seats permanently, with everything that belongs to them. Call it within a transaction. */
export async function deleteSeats(db: Queries, keys: readonly string[]): Promise<void> {
  for (const table of ALL_SEAT_TABLES) await db.deleteFrom(table).where('seat', 'in', keys).execute();
  await db.deleteFrom('seats').where('id', 'in', keys).execute();
}

/** Gives removed seats their keys back. Call it within a transaction, and only if no seat has those keys. */
export async function restoreSeats(
  db: Queries,
  prefix: string,
  ids: readonly string[],
  tables: readonly (typeof ALL_SEAT_TABLES)[number][] = ALL_SEAT_TABLES,
): Promise<void> {
  const hidden = ids.map((id) => prefix + id);
  // The LMS may have received a different grade in the meantime.
  await db.updateTable('lti_seats').set({ seen: '', sent: '' }).where('seat', 'in', hidden).execute();
  for (const table of tables) {
    // A desk's last upload can be written just after its seat was removed. Adjustments are not leftovers,
    // because they return with their activity.
    if (table !== 'adjustments') await db.deleteFrom(table).where('seat', 'in', ids).execute();
    await unhide(db, table, prefix).where('seat', 'in', hidden).execute();
  }
  await unhide(db, 'seats', prefix).where('id', 'in', hidden).execute();
}

/** Removes a course's activity, except for its seats. Call it within a transaction. */
export async function hideActivity(db: Queries, prefix: string, id: string): Promise<void> {
  await hide(db, 'adjustments', prefix)
    .where('activity', '=', id)
    .where('seat', 'not like', REMOVED_KEY_PATTERN)
    .execute();
  for (const table of ACTIVITY_TABLES) await hide(db, table, prefix).where('class', '=', id).execute();
  await hide(db, 'classes', prefix).where('id', '=', id).execute();
}

/** Undoes `hideActivity`. Call it within a transaction, after the activity's seats have been restored. */
export async function unhideActivity(db: Queries, prefix: string, id: string): Promise<void> {
  await unhide(db, 'adjustments', prefix).where(startsWith('class', prefix)).execute();
  for (const table of ACTIVITY_TABLES)
    await unhide(db, table, prefix)
      .where('class', '=', prefix + id)
      .execute();
  await unhide(db, 'classes', prefix)
    .where('id', '=', prefix + id)
    .execute();
}

const findAnySeat = (db: Queries, classId: string) =>
  db.selectFrom('seats').select('id').where('class', '=', classId).limit(1).executeTakeFirst();

/** Removes one seat of a removed activity. Returns false if none is left or the activity has been deleted. */
export async function hideNextSeat(db: Queries, prefix: string, classId: string): Promise<boolean> {
  const seat = (await lockClass(db, prefix + classId)) ? await findAnySeat(db, classId) : undefined;
  if (seat !== undefined) await hideSeats(db, prefix, [seat.id]);
  return seat !== undefined;
}

/** Undoes one call of `hideNextSeat`, and has the same result. */
export async function restoreNextSeat(db: Queries, prefix: string, classId: string): Promise<boolean> {
  const seat = (await lockClass(db, prefix + classId)) ? await findAnySeat(db, prefix + classId) : undefined;
  if (seat !== undefined) await restoreSeats(db, prefix, [seat.id.slice(prefix.length)], WORK_TABLES);
  return seat !== undefined;
}

/** Whether a removed activity has a seat of a trainee who is no longer in the course. */
export async function hasMissingTrainee(db: Queries, prefix: string, classId: string): Promise<boolean> {
  const link = await db
    .selectFrom('activity_seats')
    .leftJoin('seats', (join) => join.on('seats.id', '=', withoutPrefix('trainee', prefix)))
    .select('seat')
    .where('activity_seats.class', '=', prefix + classId)
    .where('seats.id', 'is', null)
    .limit(1)
    .executeTakeFirst();
  return link !== undefined;
}

/** Deletes the removed seats whose trainee or activity has been deleted permanently, and so cannot return. */
export async function deleteOrphanedSeats(db: Queries, prefix: string): Promise<void> {
  const [courseId = ''] = prefix.split(SEPARATOR);
  const toKeys = (rows: readonly { readonly id: string }[]) =>
    new Set(rows.map(({ id }) => prefix + getOriginalKey(id)));
  const trainees = toKeys(
    await db.selectFrom('seats').select('id').where(selectKeyCopies('class', courseId)).execute(),
  );
  const activities = toKeys(await db.selectFrom('classes').select('id').execute());
  const links = await db
    .selectFrom('activity_seats')
    .selectAll()
    .where(startsWith('class', prefix))
    .execute();
  for (const { seat, trainee, class: activity } of links) {
    if (trainees.has(trainee) && activities.has(activity)) continue;
    // The seats of an activity whose removal was interrupted still have their own keys.
    const ids = activities.has(activity) ? [seat, seat.slice(prefix.length)] : [seat];
    await deleteSeats(db, ids);
    await db
      .deleteFrom('adjustments')
      .where((eb) => eb.and({ seat: trainee, activity: activity.slice(prefix.length) }))
      .execute();
  }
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

/** Makes removed activities impossible to restore, and stops any task that is moving their seats. */
export async function deleteRemovedActivities(db: Queries, prefix: string): Promise<void> {
  await db.deleteFrom('classes').where(startsWith('id', prefix)).execute();
}

/** Makes removed rows impossible to restore. Call it within a transaction, and then delete the other rows. */
export async function deleteRemovedOwners(db: Queries, prefix: string): Promise<void> {
  await deleteRemovedActivities(db, prefix);
  await db.deleteFrom('seats').where(startsWith('class', prefix)).execute();
}

export const selectRemovedRows = (prefix: string): readonly RowSelection[] =>
  [...KEY_COLUMNS].map(([table, [key]]) => ({ table, where: startsWith(key, prefix) }));
