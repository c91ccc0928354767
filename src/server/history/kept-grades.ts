import {
  type Authorship,
  findKeptGrades,
  findKeptGradesOf,
  type GradesByRule,
  type HistoryEntry,
  hasAnyGrade,
  selectHighestGrades,
  toGradesByRule,
} from '#classroom';
import { listActivitySeats } from '../course/activity-seats.ts';
import { readWorkGrades } from '../course/gradebook.ts';
import { HttpError } from '../http/requests.ts';
import { newId } from '../secrets.ts';
import type { ServerServices } from '../services.ts';
import { lockClass } from '../store/class-rows.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { Queries } from '../store/database.ts';
import { selectKeyCopies } from '../store/removed-rows.ts';
import { amendHistory, appendHistory, findCourseOf, readHistory } from './history-store.ts';

type RemovedWork = HistoryEntry & { readonly kind: 'workRemoved' };

/** Returns the grades that count, apart from an override, for the trainee and the activity of a removal. */
export async function readCountedGrades(
  services: ServerServices,
  history: readonly HistoryEntry[],
  { trainee, activity, seat: removed }: RemovedWork,
): Promise<GradesByRule> {
  const { store } = services;
  const links = await listActivitySeats(store.db, 'trainee', trainee.id);
  const seat = await store.seatBy(
    'id',
    links.find(({ classId }) => classId === activity.id)?.seat ?? removed,
  );
  const kept = findKeptGradesOf(history, trainee.id, activity.id);
  if (seat === null || seat.class.kind === 'course') return kept;
  const course = await findCourseOf(store, seat.class);
  const { calculated } = await readWorkGrades(services, { ...seat, class: seat.class }, course);
  return selectHighestGrades([calculated, kept]);
}

/**
 * Ends the grade that a restore kept, if the trainee has as much without it. The restore keeps the grade first,
 * so that an interruption cannot lower it.
 */
export async function releaseKeptGrade(services: ServerServices, classId: string, n: number): Promise<void> {
  const { db } = services.store;
  const history = await readHistory(db, classId);
  const entry = history.find((one) => one.n === n);
  if (entry?.kind !== 'workRemoved' || entry.keptAtRestore === undefined) return;
  const others = history.filter((one) => one !== entry);
  const counted = await readCountedGrades(services, others, entry);
  const { grades: kept, lastEntry } = entry.keptAtRestore;
  const grades = toGradesByRule((rule) =>
    (kept[rule]?.percent ?? -1) > (counted[rule]?.percent ?? -1) ? kept[rule] : null,
  );
  await amendHistory(db, classId, entry, {
    keptAtRestore: hasAnyGrade(grades) ? { grades, lastEntry } : undefined,
  });
}

/** Makes the server calculate a seat's score for the LMS again. */
export async function expireLmsScore(db: Queries, seat: string): Promise<void> {
  await db.updateTable('lti_seats').set({ seen: newId() }).where('seat', '=', seat).execute();
}

/** Keeps the voided grades of a seat's removed work from being sent to an LMS that has not received them. */
export async function cancelLmsDelivery(db: Queries, seat: string): Promise<void> {
  await db
    .updateTable('lti_seats')
    .set(({ ref }) => ({ sent: ref('result') }))
    .where(selectKeyCopies('seat', seat))
    .execute();
}

/** Voids the grade that an entry keeps, and any other kept grade of its trainee in its activity. */
export async function voidKeptGrade(store: ClassStore, classId: string, n: number, author: Authorship) {
  await store.db.transaction().execute(async (db) => {
    await lockClass(db, classId);
    const history = await readHistory(db, classId);
    const entry = history.find((one) => one.n === n);
    if (entry?.kind !== 'workRemoved' || !hasAnyGrade(findKeptGrades(history, (one) => one.n === n)))
      throw new HttpError(409, 'noKeptGrade');
    const { trainee, activity, seat } = entry;
    const grades = findKeptGradesOf(history, trainee.id, activity.id);
    await appendHistory(db, classId, { kind: 'gradeVoided', trainee, activity, seat, grades, ...author });
    await cancelLmsDelivery(db, seat);
    await expireLmsScore(db, seat);
  });
}
