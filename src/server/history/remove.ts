import {
  type Authorship,
  findKeptGradesOf,
  type HistoryRecord,
  hasAnyGrade,
  type RemovalOptions,
  type RemovalPreview,
} from '#classroom';
import type { Activity, Course, SeatIn } from '../classes/class-kinds.ts';
import { hasStarted, listActivitySeats, listAttemptSeats } from '../course/activity-seats.ts';
import { readWorkGrades } from '../course/gradebook.ts';
import { HttpError } from '../http/requests.ts';
import type { ServerServices } from '../services.ts';
import { exists, lockClass, updateCourse } from '../store/class-rows.ts';
import type { ClassStore } from '../store/class-store.ts';
import { DetachedRows } from '../store/detached-rows.ts';
import { getRemovalPrefix, hideActivity, hideSeats } from '../store/removed-rows.ts';
import { findRunSeat, listTraineeSeats } from '../team/team-seats.ts';
import {
  appendHistory,
  findCourseOf,
  findHistoryId,
  readHistory,
  toHistoryActivity,
} from './history-store.ts';
import { cancelLmsDelivery } from './kept-grades.ts';
import { readSeenAnswersByLevel } from './removed-answers.ts';

/** Who makes a removal, and whether it makes room for a restore. */
export type Remover = Authorship & Pick<HistoryRecord, 'isReplaced'>;

async function readStakes(services: ServerServices, seat: SeatIn<Activity>) {
  const { store } = services;
  const course = await findCourseOf(store, seat.class);
  const ltiSeat = store.db.selectFrom('lti_seats').select('seat').where('seat', '=', seat.id);
  const attempts = await listAttemptSeats(store.db, { seat: seat.id, classId: seat.classId });
  const [{ trainee }] = attempts;
  const history = await readHistory(store.db, (course ?? seat.class).id);
  return {
    ...(await readWorkGrades(services, seat, course)),
    attempts,
    trainee,
    kept: findKeptGradesOf(history, trainee, seat.classId),
    canKeepGrade: course !== null || (await ltiSeat.executeTakeFirst()) !== undefined,
  };
}

/** Whether the trainee who has this seat has work in its activity that earns a grade under any rule. */
export const hasGradedWork = async (services: ServerServices, seat: SeatIn<Activity>): Promise<boolean> =>
  hasAnyGrade((await readStakes(services, seat)).asItStands);

/** Returns the grades that are at stake if the seat of a trainee or a team is removed from an activity. */
export async function previewRemoval(
  services: ServerServices,
  seat: SeatIn<Activity>,
): Promise<RemovalPreview> {
  const seats = await listTraineeSeats(services.store.db, seat);
  if (seats.includes(seat)) return previewOwnRemoval(services, seat);
  const members = [];
  for (const { id, name } of seats)
    members.push({ ...(await previewOwnRemoval(services, { ...seat, id })), name });
  if (members[0] === undefined) throw new HttpError(404, 'noSeat');
  const { name: _, ...first } = members[0];
  return { ...first, members };
}

async function previewOwnRemoval(services: ServerServices, seat: SeatIn<Activity>): Promise<RemovalPreview> {
  const { rule, trainee, canKeepGrade, ...grades } = await readStakes(services, seat);
  const [calculated, asItStands, kept] = [
    grades.calculated[rule],
    grades.asItStands[rule],
    grades.kept[rule],
  ];
  const override = (await services.courses.adjustments.current(trainee, seat.classId))?.override;
  const getCurrent = (): RemovalPreview['current'] => {
    if (override !== undefined) return { percent: override, source: 'override' };
    if (kept !== undefined && kept.percent > (calculated?.percent ?? -1))
      return { percent: kept.percent, source: 'kept' };
    return calculated && { percent: calculated.percent, source: 'work' };
  };
  const current = getCurrent();
  return {
    percent: asItStands?.percent ?? null,
    canKeepGrade,
    ...(current && { current }),
    ...(kept && { kept: kept.percent }),
  };
}

export async function describeWorkRemoval(
  services: ServerServices,
  seat: SeatIn<Activity>,
  choice: RemovalOptions['grade'],
) {
  const { store } = services;
  const { id, name } = seat;
  const { rule, asItStands, kept, attempts, trainee, canKeepGrade } = await readStakes(services, seat);
  const hasGrade = canKeepGrade && (hasAnyGrade(asItStands) || (choice === 'void' && hasAnyGrade(kept)));
  const run = await findRunSeat(store.db, id);
  const started = await Promise.all(attempts.map((one) => hasStarted(store, one.seat)));
  return {
    kind: 'workRemoved',
    trainee: { id: trainee, name },
    activity: toHistoryActivity(seat.class),
    seat: id,
    percent: asItStands[rule]?.percent ?? null,
    grades: asItStands,
    isStarted: started.includes(true) || undefined,
    seenAnswers: (await store.state(run.seat))?.seenAnswers,
    ...(hasGrade && { grade: choice === 'keep' ? ('kept' as const) : ('voided' as const) }),
  } as const;
}

/** Returns the history entry for a seat's removal, and the seats that are removed with it. */
async function planRemoval(services: ServerServices, seat: SeatIn, grade: RemovalOptions['grade']) {
  const { store } = services;
  const { id, name, class: parent } = seat;
  const removal =
    parent.kind === 'course'
      ? ({
          kind: 'traineeRemoved',
          trainee: { id, name },
          seenAnswersByLevel: await readSeenAnswersByLevel(store, id),
        } as const)
      : await describeWorkRemoval(services, { ...seat, class: parent }, grade);
  const linked = (await listActivitySeats(store.db, 'trainee', removal.trainee.id)).filter(
    ({ classId }) => parent.kind === 'course' || classId === parent.id,
  );
  return { id, removal, ids: [...new Set([id, ...linked.map((link) => link.seat)])] };
}

/**
 * Removes all attempts of a trainee or a team at one activity, or a trainee from a course. Each can be undone.
 */
export async function removeSeat(
  services: ServerServices,
  seat: SeatIn,
  { grade, reason }: RemovalOptions,
  author: Remover,
): Promise<void> {
  const { store } = services;
  const seats = await listTraineeSeats(store.db, seat);
  const team = seats.includes(seat) ? {} : { team: { id: seat.id, name: seat.name } };
  const plans: Awaited<ReturnType<typeof planRemoval>>[] = [];
  for (const one of seats) plans.push(await planRemoval(services, one, grade));
  const historyId = await findHistoryId(store, seat.class);
  await store.db.transaction().execute(async (db) => {
    await lockClass(db, historyId);
    for (const { id, removal, ids } of plans) {
      if (!(await exists(db, 'seats', id))) continue;
      if (removal.kind === 'workRemoved' && removal.grade === 'voided') await cancelLmsDelivery(db, id);
      const n = await appendHistory(db, historyId, { ...removal, ...team, reason, ...author });
      await hideSeats(db, getRemovalPrefix(historyId, n), ids);
    }
  });
  await disconnect(
    store,
    plans.flatMap(({ ids }) => ids),
  );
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

export async function disconnect(store: ClassStore, seats: readonly string[]): Promise<void> {
  for (const id of seats) await store.database.publish(`line ${id} removed`);
}
