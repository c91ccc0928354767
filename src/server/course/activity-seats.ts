import type { Activity } from '../class-kinds.ts';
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

/** Whether nobody has started an activity. Reading a lab's briefing does not start it. */
export async function isUnused(store: ClassStore, { id, kind }: Activity): Promise<boolean> {
  if (kind === 'lab')
    return [...(await store.states(id)).values()].every((state) => state.attempt === 1 && !isStarted(state));
  const begun = store.db
    .selectFrom('exam_seats')
    .select('seat')
    .where('class', '=', id)
    .where('begun', 'is not', null);
  return (await begun.limit(1).executeTakeFirst()) === undefined;
}

/** Tells all servers to close the connections to a class that is being deleted. */
export async function disconnectClass(store: ClassStore, classId: string): Promise<void> {
  for (const { id } of await store.seatsOf(classId)) await store.database.publish(`line ${id} removed`);
}
