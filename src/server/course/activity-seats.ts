import type { ReportedDeskState } from '#classroom';
import type { Activity } from '../classes/class-kinds.ts';
import { listRemovedWork } from '../history/history-store.ts';
import { isStarted } from '../store/checkpoints.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { Queries } from '../store/database.ts';

/** Links a seat in a lab, quiz or exam to the trainee's seat in the course. */
export interface ActivitySeat {
  readonly seat: string;
  readonly classId: string;
  readonly trainee: string;
}

/** Lists the links of one activity, trainee or seat. */
export const listActivitySeats = (
  db: Queries,
  column: 'class' | 'trainee' | 'seat',
  value: string,
): Promise<readonly ActivitySeat[]> =>
  db
    .selectFrom('activity_seats')
    .select(['seat', 'class as classId', 'trainee'])
    .where(column, '=', value)
    .execute();

/**
 * Lists a seat, followed by the seats of its trainee's other attempts at the same quiz or exam. Outside a
 * course, a seat is its own trainee.
 */
export async function listAttemptSeats(
  db: Queries,
  { seat, classId }: Omit<ActivitySeat, 'trainee'>,
): Promise<readonly [ActivitySeat, ...ActivitySeat[]]> {
  const [link = { seat, classId, trainee: seat }] = await listActivitySeats(db, 'seat', seat);
  const all = await listActivitySeats(db, 'trainee', link.trainee);
  return [link, ...all.filter((other) => other.classId === classId && other.seat !== seat)];
}

/** Reading a lab's briefing does not start it. */
export const hasStartedLab = (state: ReportedDeskState): boolean => state.attempt > 1 || isStarted(state);

const selectBegunExams = (db: Queries, column: 'class' | 'seat', value: string) =>
  db
    .selectFrom('exam_seats')
    .select('seat')
    .where(column, '=', value)
    .where('begun', 'is not', null)
    .limit(1);

/** Whether the trainee who has this seat has started the activity. */
export async function hasStarted(store: ClassStore, seat: string): Promise<boolean> {
  const state = await store.state(seat);
  if (state !== null) return hasStartedLab(state);
  return (await selectBegunExams(store.db, 'seat', seat).executeTakeFirst()) !== undefined;
}

/** Whether nobody has started an activity. Work that was removed from it counts as a start. */
export async function isUnused(store: ClassStore, activity: Activity): Promise<boolean> {
  const { id, kind } = activity;
  if ((await listRemovedWork(store, activity)).some((one) => one.isStarted || one.percent !== null))
    return false;
  if (kind === 'lab') return ![...(await store.states(id)).values()].some(hasStartedLab);
  return (await selectBegunExams(store.db, 'class', id).executeTakeFirst()) === undefined;
}
