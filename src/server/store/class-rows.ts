import type { Selectable } from 'kysely';
import { fromClassRecord, toClassRecord } from '../classes/class-format.ts';
import type { Activity, AnyClass, Course } from '../classes/class-kinds.ts';
import type { Queries } from './database.ts';
import { fromJson, toJson } from './json.ts';
import type { Tables } from './tables.ts';

export type ClassRow = Omit<Selectable<Tables['classes']>, 'orders'>;

export const fromClassRow = ({ id, pin, created, locked, settings }: ClassRow): AnyClass =>
  fromClassRecord({
    id,
    pin,
    created,
    ...(locked === 1 && { isLocked: true }),
    settings: fromJson(settings),
  });

export const toSettingsColumn = (one: AnyClass) => toJson(toClassRecord(one).settings);

export const exists = async (db: Queries, table: 'seats' | 'classes', id: string): Promise<boolean> =>
  (await db.selectFrom(table).select('id').where('id', '=', id).executeTakeFirst()) !== undefined;

/** Makes other transactions that lock or change a class wait for this one. Returns whether the class exists. */
export async function lockClass(db: Queries, id: string): Promise<boolean> {
  const { numUpdatedRows } = await db
    .updateTable('classes')
    .set(({ ref }) => ({ orders: ref('orders') }))
    .where('id', '=', id)
    .executeTakeFirstOrThrow();
  return numUpdatedRows > 0;
}

/**
 * Stores the definition that `change` returns for a class, and does nothing if the class does not exist. If
 * another request changes the class first, `change` is called again.
 */
export async function updateClass(db: Queries, id: string, change: (current: AnyClass) => AnyClass) {
  for (;;) {
    const row = await db.selectFrom('classes').selectAll().where('id', '=', id).executeTakeFirst();
    if (row === undefined) return;
    const current = fromClassRow(row);
    const settings = toSettingsColumn(change(current));
    if (settings === toSettingsColumn(current)) return;
    const { numUpdatedRows } = await db
      .updateTable('classes')
      .set({ settings })
      .where('id', '=', id)
      .where('settings', '=', row.settings)
      .executeTakeFirstOrThrow();
    if (numUpdatedRows > 0) return;
  }
}

/** Like `updateClass`, but does nothing if the class is a course. */
export const updateActivity = (db: Queries, id: string, change: (current: Activity) => Activity) =>
  updateClass(db, id, (one) => (one.kind === 'course' ? one : change(one)));

/** Like `updateClass`, but merges the result of `change` and does nothing unless the class is a course. */
export const updateCourse = (db: Queries, id: string, change: (current: Course) => Partial<Course>) =>
  updateClass(db, id, (one) => (one.kind === 'course' ? { ...one, ...change(one) } : one));
