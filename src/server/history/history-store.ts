import {
  findKeptGrades,
  type GradingRule,
  type HistoryActivity,
  type HistoryEntry,
  type HistoryRecord,
} from '#classroom';
import type { Activity, AnyClass, Course, SeatIn } from '../classes/class-kinds.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { Queries } from '../store/database.ts';
import { fromJson, toJson } from '../store/json.ts';
import { listRestorableEntries } from '../store/removed-rows.ts';

/** Returns the course that contains a class. An activity in an LMS course names that course as its owner. */
export async function findCourseOf(store: ClassStore, one: AnyClass): Promise<Course | null> {
  if (one.kind === 'course') return one;
  const id = one.parent?.courseId ?? one.owner;
  const found = id === undefined ? null : await store.classBy('id', id);
  return found?.kind === 'course' && found.activities.includes(one.id) ? found : null;
}

/** Returns the ID under which a class's history is stored. The activities of a course share its history. */
export const findHistoryId = async (store: ClassStore, one: AnyClass): Promise<string> =>
  ((await findCourseOf(store, one)) ?? one).id;

export const toHistoryActivity = (one: Activity): HistoryActivity => ({
  id: one.id,
  kind: one.kind,
  levelId: one.kind === 'lab' ? one.levelId : one.examId,
  titles: one.titles,
});

/** Returns a class's history, oldest first. */
export async function readHistory(db: Queries, classId: string): Promise<readonly HistoryEntry[]> {
  const rows = await db.selectFrom('history').selectAll().where('class', '=', classId).orderBy('n').execute();
  if (rows.length === 0) return [];
  const restorable = await listRestorableEntries(db, classId);
  return rows.map(({ n, body }) => {
    const record = fromJson(body);
    const canRestore = record.kind === 'gradeVoided' ? record.restored === undefined : restorable.has(n);
    return { ...record, n, canRestore };
  });
}

/** Returns a class's history with each trainee's current name, or the last one if they were removed. */
export async function readNamedHistory(db: Queries, classId: string): Promise<readonly HistoryEntry[]> {
  const history = await readHistory(db, classId);
  if (history.length === 0) return history;
  const current = await db.selectFrom('seats').select(['id', 'name']).where('class', '=', classId).execute();
  const trainees = [...history.flatMap(({ trainee }) => trainee ?? []), ...current];
  const byId = new Map(trainees.map((one) => [one.id, one]));
  return history.map((entry) =>
    entry.trainee === undefined ? entry : { ...entry, trainee: byId.get(entry.trainee.id) ?? entry.trainee },
  );
}

/** Stores an entry and returns its number. Call it within a transaction, after `lockClass`. */
export async function appendHistory(db: Queries, classId: string, record: HistoryRecord): Promise<number> {
  const last = await db
    .selectFrom('history')
    .select(({ fn }) => fn.max('n').as('n'))
    .where('class', '=', classId)
    .executeTakeFirst();
  const n = (last?.n ?? 0) + 1;
  await db
    .insertInto('history')
    .values({ class: classId, n, body: toJson(record) })
    .execute();
  return n;
}

/** Records that a removal was undone or made permanent. */
export async function amendHistory(
  db: Queries,
  classId: string,
  { n, canRestore: _, ...record }: HistoryEntry,
  change: Pick<HistoryRecord, 'restored' | 'restoredAs' | 'keptAtRestore' | 'purged'>,
): Promise<void> {
  await db
    .updateTable('history')
    .set({ body: toJson({ ...record, ...change }) })
    .where((eb) => eb.and({ class: classId, n }))
    .execute();
}

/** Returns the grade that was kept when an earlier seat with the same ID was removed, or null. */
export async function readKeptGrade(
  store: ClassStore,
  seat: SeatIn,
  rule: GradingRule,
): Promise<number | null> {
  const history = await readHistory(store.db, await findHistoryId(store, seat.class));
  return findKeptGrades(history, (removal) => removal.seat === seat.id)[rule]?.percent ?? null;
}

/** Lists the removals of work in an activity, including those that were undone. */
export async function listRemovedWork(store: ClassStore, activity: Activity) {
  const history = await readHistory(store.db, await findHistoryId(store, activity));
  return history.filter((one) => one.kind === 'workRemoved').filter((one) => one.activity.id === activity.id);
}
