import { type Authorship, findVoidingAfter, type HistoryEntry, hasAnyGrade } from '#classroom';
import { withExpiry } from '../classes/class-kinds.ts';
import { hasStarted, listActivitySeats } from '../course/activity-seats.ts';
import { HttpError } from '../http/requests.ts';
import { newId } from '../secrets.ts';
import type { ServerServices } from '../services.ts';
import { exists, lockClass, updateActivity, updateCourse } from '../store/class-rows.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { Queries } from '../store/database.ts';
import { DetachedRows } from '../store/detached-rows.ts';
import {
  deleteOrphanedSeats,
  deleteRemovedOwners,
  getRemovalPrefix,
  hasMissingTrainee,
  listHiddenSeats,
  restoreNextSeat,
  restoreSeats,
  unhideActivity,
} from '../store/removed-rows.ts';
import { resolveRoleConflict } from '../team/form-teams.ts';
import { amendHistory, readHistory } from './history-store.ts';
import { expireLmsScore, readCountedGrades, releaseKeptGrade } from './kept-grades.ts';
import { renameIfTaken } from './namesakes.ts';
import { hasGradedWork, removeActivity, removeSeat } from './remove.ts';

/** A trainee who follows the course can recreate a seat between its removal and the restore. */
const MAX_ROUNDS = 10;

type HiddenSeats = Awaited<ReturnType<typeof listHiddenSeats>>;

async function getRemoval(db: Queries, classId: string, n: number): Promise<HistoryEntry> {
  await lockClass(db, classId);
  const entry = (await readHistory(db, classId)).find((one) => one.n === n);
  if (!entry?.canRestore) throw new HttpError(409, 'notRestorable');
  return entry;
}

/** Returns the IDs of the seats that have taken the place of removed ones. Throws if a seat has nowhere to return. */
async function findSuccessors(
  db: Queries,
  seats: HiddenSeats,
  entry: HistoryEntry,
): Promise<readonly string[]> {
  const successors = new Set<string>();
  for (const { id, classId, called, trainee } of seats) {
    const hasTrainee =
      trainee === null || entry.kind === 'traineeRemoved' || (await exists(db, 'seats', trainee));
    if (!(await exists(db, 'classes', classId))) throw new HttpError(409, 'restoreActivityFirst');
    if (!hasTrainee) throw new HttpError(409, 'restoreTraineeFirst');
    const rivals = await db
      .selectFrom('seats')
      .leftJoin('activity_seats as link', 'link.seat', 'seats.id')
      .select(['id', 'link.trainee'])
      .where('seats.class', '=', classId)
      .where((eb) => eb('id', '=', id).or('called', '=', called))
      .execute();
    // A namesake who is replaced is removed as a whole, together with their seats in the activities.
    for (const rival of rivals)
      successors.add(entry.kind === 'traineeRemoved' ? (rival.trainee ?? rival.id) : rival.id);
  }
  return [...successors];
}

/** The course may have been renamed or extended since the activity was removed. */
async function reattachActivity(
  store: ClassStore,
  db: Queries,
  courseId: string,
  id: string,
  position: number,
): Promise<void> {
  const course = await store.classBy('id', courseId, db);
  if (course?.kind !== 'course') throw new HttpError(404, 'noClass');
  await updateActivity(db, id, (one) => ({
    ...withExpiry(one, course.keptUntil),
    ...(!course.isLms && { title: course.title }),
  }));
  await updateCourse(db, courseId, ({ activities }) => ({
    activities: activities.toSpliced(position, 0, id),
  }));
}

/** Removes the graded work among these seats, so that its grades outlast the removal of what contains it. */
async function keepGrades(services: ServerServices, ids: readonly string[], author: Authorship) {
  for (const id of ids) {
    const seat = await services.store.seatBy('id', id);
    if (seat === null || seat.class.kind === 'course') continue;
    if (await hasGradedWork(services, { ...seat, class: seat.class }))
      await removeSeat(services, seat, { grade: 'keep' }, { ...author, isReplaced: true });
  }
}

/** Returns the grade that must still count after removed work is restored. */
async function readGradeToKeep(services: ServerServices, classId: string, n: number) {
  const history = await readHistory(services.store.db, classId);
  const entry = history.find((one) => one.n === n);
  if (entry?.kind !== 'workRemoved') return undefined;
  const grades = await readCountedGrades(services, history, entry);
  return hasAnyGrade(grades) ? { grades, lastEntry: history.at(-1)?.n ?? n } : undefined;
}

/** Restores a trainee or their work. Returns false if it had to remove their successors first. */
async function tryRestoreSeats(services: ServerServices, classId: string, n: number, author: Authorship) {
  const { store } = services;
  const prefix = getRemovalPrefix(classId, n);
  const keptAtRestore = await readGradeToKeep(services, classId, n);
  const successors = await store.db.transaction().execute(async (db) => {
    const entry = await getRemoval(db, classId, n);
    const isTrainee = entry.kind === 'traineeRemoved';
    if (isTrainee) await deleteOrphanedSeats(db, prefix);
    const restoredAs = isTrainee
      ? await renameIfTaken(db, classId, await readHistory(db, classId), entry.trainee.id)
      : undefined;
    const seats = await listHiddenSeats(db, prefix);
    const found = await findSuccessors(db, seats, entry);
    if (found.length > 0) return found;
    await restoreSeats(
      db,
      prefix,
      seats.map(({ id }) => id),
    );
    for (const { id } of seats) await resolveRoleConflict(db, id);
    await amendHistory(db, classId, entry, { restored: author, restoredAs, keptAtRestore });
    return [];
  });
  for (const id of successors) {
    // An LMS learner returns with the same ID, so the grades that are kept here apply to the restored trainee.
    const work = await listActivitySeats(store.db, 'trainee', id);
    await keepGrades(
      services,
      work.map(({ seat }) => seat),
      author,
    );
    const seat = await store.seatBy('id', id);
    if (seat !== null) await removeSeat(services, seat, { grade: 'keep' }, { ...author, isReplaced: true });
  }
  return successors.length === 0;
}

/** Makes the activities count that were closed as unused only because this trainee's work was hidden. */
async function markActivitiesUsed(store: ClassStore, trainee: string, removedAt: number): Promise<void> {
  for (const { seat, classId } of await listActivitySeats(store.db, 'trainee', trainee)) {
    const { isUnused, closedAt = 0 } = (await store.activityById(classId))?.grading ?? {};
    if (!isUnused || closedAt < removedAt || !(await hasStarted(store, seat))) continue;
    await updateActivity(store.db, classId, (one) => ({
      ...one,
      grading: { ...one.grading, isUnused: undefined },
    }));
  }
}

/** Restores an activity, which stays removed until the last step. Returns false if it must be tried again. */
async function tryRestoreActivity(
  services: ServerServices,
  courseId: string,
  { n, activity: { id }, position }: HistoryEntry & { readonly kind: 'activityRemoved' },
  author: Authorship,
): Promise<boolean> {
  const { store, courses } = services;
  const prefix = getRemovalPrefix(courseId, n);
  const requireRestorable = async (db: Queries) => {
    const entry = await getRemoval(db, courseId, n);
    if (await hasMissingTrainee(db, prefix, id)) throw new HttpError(409, 'restoreTraineeFirst');
    return entry;
  };
  await DetachedRows.waitUntilGone(store.database, id);
  const { successor, staged } = await store.db.transaction().execute(async (db) => {
    await getRemoval(db, courseId, n);
    await deleteOrphanedSeats(db, prefix);
    await requireRestorable(db);
    // An LMS link creates its activity again at the next launch.
    const successor = await store.classBy('id', id, db);
    return {
      successor,
      staged: successor ? null : await DetachedRows.leaseActivity(store.database, id, prefix, db),
    };
  });
  if (successor !== null && successor.kind !== 'course') {
    const seats = await store.seatsOf(id);
    await keepGrades(
      services,
      seats.map((seat) => seat.id),
      author,
    );
    await removeActivity(store, await courses.get(courseId), successor, { ...author, isReplaced: true });
  }
  if (staged === null) return false;
  try {
    // A launch that was already under way can still create the activity, in which case the last step fails.
    await staged.repeat(async (db) => !(await exists(db, 'classes', id)) && restoreNextSeat(db, prefix, id));
    await staged.finish(async (db) => {
      const entry = await requireRestorable(db);
      await unhideActivity(db, prefix, id);
      await reattachActivity(store, db, courseId, id, position);
      await amendHistory(db, courseId, entry, { restored: author });
    });
  } catch (error) {
    // If the database is unavailable, the periodic cleanup removes the seats again.
    await staged.discard().catch(() => {});
    throw error;
  }
  await courses.syncExamWindow(await courses.get(courseId), id);
  return true;
}

/**
 * Undoes a removal or a voiding. Anything that has taken the place of the removed data is removed in turn and keeps
 * its grade, so a restore never loses work or lowers a grade.
 */
export async function restore(services: ServerServices, classId: string, n: number, author: Authorship) {
  const entry = await getRemoval(services.store.db, classId, n);
  if (entry.kind === 'gradeVoided') {
    if (findVoidingAfter(await readHistory(services.store.db, classId), entry, n) !== undefined)
      throw new HttpError(409, 'restoreLaterVoidFirst');
    await amendHistory(services.store.db, classId, entry, { restored: author });
    return expireLmsScore(services.store.db, entry.seat);
  }
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const isRestored = await (entry.kind === 'activityRemoved'
      ? tryRestoreActivity(services, classId, entry, author)
      : tryRestoreSeats(services, classId, n, author));
    if (!isRestored) continue;
    if (entry.kind === 'traineeRemoved') await markActivitiesUsed(services.store, entry.trainee.id, entry.at);
    return releaseKeptGrade(services, classId, n);
  }
  throw new HttpError(409, 'failed');
}

/** Deletes removed data permanently. The history entry and any kept grade remain. */
export async function purge(
  store: ClassStore,
  classId: string,
  n: number,
  author: Authorship,
): Promise<void> {
  const prefix = getRemovalPrefix(classId, n);
  const detached = await store.db.transaction().execute(async (db) => {
    const entry = await getRemoval(db, classId, n);
    if (entry.kind === 'gradeVoided') throw new HttpError(409, 'notRestorable');
    await amendHistory(db, classId, entry, { purged: author });
    await deleteRemovedOwners(db, prefix);
    return DetachedRows.lease(store.database, newId(), { classIds: [], prefixes: [prefix] }, db);
  });
  await detached?.discard();
}
