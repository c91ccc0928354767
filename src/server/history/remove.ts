import {
  type Authorship,
  findKeptGradeOf,
  type HistoryRecord,
  type RemovalOptions,
  type RemovalPreview,
} from '#classroom';
import type { Activity, Course, SeatIn } from '../class-kinds.ts';
import { hasStarted, listActivitySeats } from '../course/activity-seats.ts';
import { readWorkGrades } from '../course/gradebook.ts';
import { HttpError } from '../requests.ts';
import type { ServerServices } from '../services.ts';
import { exists, lockClass, updateCourse } from '../store/class-rows.ts';
import type { ClassStore } from '../store/class-store.ts';
import { DetachedRows } from '../store/detached-rows.ts';
import { getRemovalPrefix, hideActivity, hideSeats } from '../store/removed-rows.ts';
import {
  appendHistory,
  findCourseOf,
  findHistoryId,
  readHistory,
  toHistoryActivity,
} from './history-store.ts';
import { cancelLmsDelivery } from './kept-grades.ts';

/** Who makes a removal, and whether it makes room for a restore. */
export type Remover = Authorship & Pick<HistoryRecord, 'isReplaced'>;

async function readStakes(services: ServerServices, seat: SeatIn<Activity>) {
  const { store } = services;
  const course = await findCourseOf(store, seat.class);
  const ltiSeat = store.db.selectFrom('lti_seats').select('seat').where('seat', '=', seat.id);
  const trainee = (await listActivitySeats(store.db, 'seat', seat.id))[0]?.trainee ?? seat.id;
  const history = await readHistory(store.db, (course ?? seat.class).id);
  return {
    ...(await readWorkGrades(services, seat, course)),
    trainee,
    kept: findKeptGradeOf(history, trainee, seat.classId),
    canKeepGrade: course !== null || (await ltiSeat.executeTakeFirst()) !== undefined,
  };
}

/** Returns the grade that is at stake if a seat in an activity is removed. */
export async function previewRemoval(
  services: ServerServices,
  seat: SeatIn<Activity>,
): Promise<RemovalPreview> {
  const { calculated, asItStands, kept, trainee, canKeepGrade } = await readStakes(services, seat);
  const override = (await services.courses.adjustments.current(trainee, seat.classId))?.override;
  const getCurrent = (): RemovalPreview['current'] => {
    if (override !== undefined) return { percent: override, source: 'override' };
    if (kept !== null && kept.percent > (calculated?.percent ?? -1))
      return { percent: kept.percent, source: 'kept' };
    return calculated === null ? undefined : { percent: calculated.percent, source: 'work' };
  };
  const current = getCurrent();
  return {
    percent: asItStands?.percent ?? null,
    canKeepGrade,
    ...(current && { current }),
    ...(kept && { kept: kept.percent }),
  };
}

async function describeWorkRemoval(
  services: ServerServices,
  seat: SeatIn<Activity>,
  choice: RemovalOptions['grade'],
) {
  const { store } = services;
  const { id, name } = seat;
  const { asItStands, kept, trainee, canKeepGrade } = await readStakes(services, seat);
  const hasGrade = canKeepGrade && (asItStands !== null || (choice === 'void' && kept !== null));
  return {
    kind: 'workRemoved',
    trainee: { id: trainee, name },
    activity: toHistoryActivity(seat.class),
    seat: id,
    percent: asItStands?.percent ?? null,
    isPassed: asItStands?.isPassed,
    isStarted: (await hasStarted(store, id)) || undefined,
    seenAnswers: (await store.state(id))?.seenAnswers,
    ...(hasGrade && { grade: choice === 'keep' ? ('kept' as const) : ('voided' as const) }),
  } as const;
}

/** Removes a trainee's work in one activity, or a trainee from a whole course, so that it can be restored. */
export async function removeSeat(
  services: ServerServices,
  seat: SeatIn,
  { grade, reason }: RemovalOptions,
  author: Remover,
): Promise<void> {
  const { store } = services;
  const { id, name, class: parent } = seat;
  const removal =
    parent.kind === 'course'
      ? ({ kind: 'traineeRemoved', trainee: { id, name } } as const)
      : await describeWorkRemoval(services, { ...seat, class: parent }, grade);
  const isVoided = removal.kind === 'workRemoved' && removal.grade === 'voided';
  // Only new work counts after a grade is voided, so the trainee's other attempts at a quiz or exam go as well.
  const linked = (await listActivitySeats(store.db, 'trainee', removal.trainee.id)).filter(
    ({ classId }) => parent.kind === 'course' || (isVoided && classId === parent.id),
  );
  const ids = [...new Set([id, ...linked.map((link) => link.seat)])];
  const historyId = await findHistoryId(store, parent);
  await store.db.transaction().execute(async (db) => {
    await lockClass(db, historyId);
    if (!(await exists(db, 'seats', id))) return;
    if (isVoided) await cancelLmsDelivery(db, id);
    const n = await appendHistory(db, historyId, { ...removal, reason, ...author });
    await hideSeats(db, getRemovalPrefix(historyId, n), ids);
  });
  await disconnect(store, ids);
}

/** Removes an activity from its course, so that it can be restored. */
export async function removeActivity(
  store: ClassStore,
  course: Course,
  activity: Activity,
  author: Remover,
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
