import { type HistoryEntry, toNameKey } from '#classroom';
import { hasStartedLab } from '../course/activity-seats.ts';
import { numberName } from '../course/course-roster.ts';
import { toNameColumns } from '../store/class-store.ts';
import type { Queries } from '../store/database.ts';
import { fromJson } from '../store/json.ts';
import { selectKeyCopies } from '../store/removed-rows.ts';

const selectSeatsOf = (db: Queries, trainee: string) =>
  db.selectFrom('activity_seats').select('seat').where(selectKeyCopies('trainee', trainee));

/** Whether a trainee has started an activity or has an adjustment or a kept grade, including removed ones. */
async function hasRecords(db: Queries, history: readonly HistoryEntry[], trainee: string): Promise<boolean> {
  if (history.some((one) => one.kind === 'workRemoved' && one.trainee.id === trainee)) return true;
  const seats = selectSeatsOf(db, trainee);
  const states = await db.selectFrom('states').select('body').where('seat', 'in', seats).execute();
  if (states.some(({ body }) => hasStartedLab(fromJson(body)))) return true;
  const other = await db
    .selectFrom('exam_seats')
    .select('seat')
    .where('seat', 'in', seats)
    .where('begun', 'is not', null)
    .union(db.selectFrom('adjustments').select('seat').where(selectKeyCopies('seat', trainee)))
    // A seat in a removed activity needs its trainee when the activity is restored.
    .union(seats.where('trainee', '!=', trainee))
    .executeTakeFirst();
  return other !== undefined;
}

/**
 * Gives a removed trainee a numbered name if a trainee who has records of their own now has their name, so that
 * both can be in the course. Returns the new name. Call it within a transaction.
 */
export async function renameIfTaken(
  db: Queries,
  courseId: string,
  history: readonly HistoryEntry[],
  trainee: string,
): Promise<string | undefined> {
  const all = await db
    .selectFrom('seats')
    .select(['id', 'class', 'name'])
    .where(selectKeyCopies('class', courseId))
    .execute();
  const name = all.find(({ id }) => id.endsWith(trainee))?.name ?? '';
  const namesake = all.find((one) => one.class === courseId && toNameKey(one.name) === toNameKey(name));
  if (namesake === undefined || namesake.id === trainee || !(await hasRecords(db, history, namesake.id)))
    return undefined;
  const taken = new Set(all.map((one) => toNameKey(one.name)));
  let number = 2;
  while (taken.has(toNameKey(numberName(name, number)))) number++;
  const columns = toNameColumns(numberName(name, number));
  const seats = await db
    .selectFrom('seats')
    .select(['id', 'called'])
    .where((eb) => eb.or([selectKeyCopies('id', trainee), eb('id', 'in', selectSeatsOf(db, trainee))]))
    .execute();
  for (const { id, called } of seats) {
    // A retake has its ID as its key, because the trainee's first seat has the same name.
    const isRetake = id.split('/').at(-1) === called;
    await db
      .updateTable('seats')
      .set(isRetake ? { name: columns.name } : columns)
      .where('id', '=', id)
      .execute();
  }
  return columns.name;
}
