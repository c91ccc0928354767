import type { Authorship, HistoryEntry } from '#classroom';
import { withExpiry } from '../class-kinds.ts';
import { HttpError } from '../requests.ts';
import { newId } from '../secrets.ts';
import type { ServerServices } from '../services.ts';
import { updateActivity, updateCourse } from '../store/class-rows.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { Queries } from '../store/database.ts';
import { DetachedRows } from '../store/detached-rows.ts';
import {
  deleteRemovedOwners,
  getRemovalPrefix,
  listHiddenSeats,
  restoreRows,
} from '../store/removed-rows.ts';
import { amendHistory, lockHistory, readHistory } from './history-store.ts';
import { exists, removeActivity, removeSeat } from './remove.ts';

/** A trainee who follows the course can recreate a seat between its removal and the restore. */
const MAX_ROUNDS = 10;

async function getRemoval(db: Queries, classId: string, n: number): Promise<HistoryEntry> {
  await lockHistory(db, classId);
  const entry = (await readHistory(db, classId)).find((one) => one.n === n);
  if (!entry?.canRestore) throw new HttpError(409, 'notRestorable');
  return entry;
}

/** Returns the IDs of the seats that have taken the place of removed ones. Throws if a seat has nowhere to return. */
async function findSuccessors(db: Queries, prefix: string, entry: HistoryEntry): Promise<readonly string[]> {
  const seats = await listHiddenSeats(db, prefix);
  const successors = new Set<string>();
  for (const { id, classId, called, trainee } of seats) {
    const hasClass = entry.kind === 'activityRemoved' || (await exists(db, 'classes', classId));
    const hasTrainee =
      trainee === null || entry.kind === 'traineeRemoved' || (await exists(db, 'seats', trainee));
    if (!hasClass) throw new HttpError(409, 'restoreActivityFirst');
    if (!hasTrainee) throw new HttpError(409, 'restoreTraineeFirst');
    const rivals = await db
      .selectFrom('seats')
      .leftJoin('activity_seats as link', 'link.seat', 'seats.id')
      .select(['id', 'link.trainee'])
      .where('seats.class', '=', classId)
      .where((eb) => eb('id', '=', id).or('called', '=', called))
      .execute();
    // A trainee who has joined again is removed as a whole, together with their seats in the activities.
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

/**
 * Undoes a removal. Anything that has taken the place of the removed data is removed in turn and keeps its grade,
 * so a restore never loses work.
 */
export async function restore(services: ServerServices, classId: string, n: number, author: Authorship) {
  const { store, courses } = services;
  const prefix = getRemovalPrefix(classId, n);
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const { activityId, successors } = await store.db.transaction().execute(async (db) => {
      const entry = await getRemoval(db, classId, n);
      const id = entry.kind === 'activityRemoved' ? entry.activity.id : null;
      // An LMS link creates its activity again at the next launch.
      const isRecreated = id !== null && (await exists(db, 'classes', id));
      const found = isRecreated ? [id] : await findSuccessors(db, prefix, entry);
      if (found.length > 0) return { activityId: id, successors: found };
      await restoreRows(db, prefix);
      if (entry.kind === 'activityRemoved')
        await reattachActivity(store, db, classId, entry.activity.id, entry.position);
      await amendHistory(db, classId, entry, { restored: author });
      return { activityId: id, successors: [] };
    });
    for (const id of successors) {
      const [seat, activity] = [await store.seatBy('id', id), await store.activityById(id)];
      if (seat !== null) await removeSeat(services, seat, { grade: 'keep' }, author);
      if (activity !== null) await removeActivity(store, await courses.get(classId), activity, author);
    }
    if (successors.length > 0) continue;
    if (activityId !== null) await courses.syncExamWindow(await courses.get(classId), activityId);
    return;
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
    await amendHistory(db, classId, await getRemoval(db, classId, n), { purged: author });
    await deleteRemovedOwners(db, prefix);
    return DetachedRows.lease(store.database, newId(), { classIds: [], prefixes: [prefix] }, db);
  });
  await detached?.discard();
}
