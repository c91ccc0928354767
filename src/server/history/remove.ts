import type { Authorship, HistoryRecord, RemovalOptions, RemovalPreview } from '#classroom';
import type { Activity, Course, SeatIn } from '../class-kinds.ts';
import { hasStarted, listActivitySeats } from '../course/activity-seats.ts';
import { readSeatGrade } from '../course/gradebook.ts';
import { HttpError } from '../requests.ts';
import type { ServerServices } from '../services.ts';
import { exists, lockClass, updateCourse } from '../store/class-rows.ts';
import type { ClassStore } from '../store/class-store.ts';
import { DetachedRows } from '../store/detached-rows.ts';
import { getRemovalPrefix, hideActivity, hideSeats } from '../store/removed-rows.ts';
import { appendHistory, findCourseOf, findHistoryId, toHistoryActivity } from './history-store.ts';

async function readStakes(services: ServerServices, seat: SeatIn<Activity>) {
  const { store } = services;
  const course = await findCourseOf(store, seat.class);
  const ltiSeat = store.db.selectFrom('lti_seats').select('seat').where('seat', '=', seat.id);
  const grade = await readSeatGrade(services, seat, course);
  return {
    percent: grade?.percent ?? null,
    isPassed: grade?.isPassed,
    canKeepGrade: course !== null || (await ltiSeat.executeTakeFirst()) !== undefined,
  };
}

/** Returns the grade that is at stake if a seat in an activity is removed. */
export async function previewRemoval(
  services: ServerServices,
  seat: SeatIn<Activity>,
): Promise<RemovalPreview> {
  const { percent, canKeepGrade } = await readStakes(services, seat);
  return { percent, canKeepGrade };
}

/** Removes a trainee's work in one activity, or a trainee from a whole course, so that it can be restored. */
export async function removeSeat(
  services: ServerServices,
  seat: SeatIn,
  { grade, reason }: RemovalOptions,
  author: Authorship,
): Promise<void> {
  const { store } = services;
  const { id, name, class: parent } = seat;
  const linked = await listActivitySeats(store.db, 'trainee', id);
  const ids = [id, ...linked.map((link) => link.seat)];
  const describe = async (): Promise<HistoryRecord> => {
    if (parent.kind === 'course') return { kind: 'traineeRemoved', trainee: { id, name }, reason, ...author };
    const [link] = await listActivitySeats(store.db, 'seat', id);
    const { percent, isPassed, canKeepGrade } = await readStakes(services, { ...seat, class: parent });
    return {
      kind: 'workRemoved',
      trainee: { id: link?.trainee ?? id, name },
      activity: toHistoryActivity(parent),
      seat: id,
      percent,
      isPassed,
      isStarted: (await hasStarted(store, id)) || undefined,
      seenAnswers: (await store.state(id))?.seenAnswers,
      ...(canKeepGrade && percent !== null && { grade: grade === 'keep' ? 'kept' : 'voided' }),
      reason,
      ...author,
    };
  };
  const [historyId, record] = [await findHistoryId(store, parent), await describe()];
  await store.db.transaction().execute(async (db) => {
    await lockClass(db, historyId);
    if (!(await exists(db, 'seats', id))) return;
    // A voided grade that the LMS has not received yet must not be sent.
    if (record.kind === 'workRemoved' && record.grade === 'voided')
      await db
        .updateTable('lti_seats')
        .set(({ ref }) => ({ sent: ref('result') }))
        .where('seat', '=', id)
        .execute();
    await hideSeats(db, getRemovalPrefix(historyId, await appendHistory(db, historyId, record)), ids);
  });
  await disconnect(store, ids);
}

/** Removes an activity from its course, so that it can be restored. */
export async function removeActivity(
  store: ClassStore,
  course: Course,
  activity: Activity,
  author: Authorship,
): Promise<void> {
  const { id } = activity;
  const position = course.activities.indexOf(id);
  const record = {
    kind: 'activityRemoved',
    activity: toHistoryActivity(activity),
    position,
    ...author,
  } as const;
  const seats = await store.seatsOf(id);
  await DetachedRows.waitUntilGone(store.database, id);
  const detached = await store.db.transaction().execute(async (db) => {
    await lockClass(db, course.id);
    if (!(await exists(db, 'classes', id))) return null;
    const prefix = getRemovalPrefix(course.id, await appendHistory(db, course.id, record));
    const lease = await DetachedRows.leaseActivity(store.database, id, prefix, db);
    if (lease === null) throw new HttpError(409, 'failed');
    await hideActivity(db, prefix, id);
    await updateCourse(db, course.id, ({ activities, current }) => ({
      activities: activities.filter((other) => other !== id),
      current: current?.id === id ? null : current,
    }));
    return lease;
  });
  await disconnect(
    store,
    seats.map((seat) => seat.id),
  );
  await detached?.discard();
}

async function disconnect(store: ClassStore, seats: readonly string[]): Promise<void> {
  for (const id of seats) await store.database.publish(`line ${id} removed`);
}
