import { setTimeout as sleep } from 'node:timers/promises';
import type { FastifyBaseLogger } from 'fastify';
import { isExpired, omitActivities } from '#classroom';
import { disconnect } from '../history/remove.ts';
import { updateCourse } from '../store/class-rows.ts';
import type { ClassStore } from '../store/class-store.ts';
import { toClassRecord } from './class-format.ts';
import { type AnyClass, listClassIds } from './class-kinds.ts';

/** How long a caller waits for a deleted class's rows to be erased. A large course can take minutes. */
const DELETION_WAIT_MS = 3000;

/** Deletes a course, class or exam session permanently, and logs who asked for it. */
export const deleteClass = (store: ClassStore, log: FastifyBaseLogger, one: AnyClass, by: string) =>
  deleteClasses(store, log, listClassIds(one), { class: one.id, kind: one.kind, title: one.title, by });

/** Deletes a class whose settings cannot be read. Only the other classes show whether it is a course or in one. */
export async function deleteDamagedClass(store: ClassStore, log: FastifyBaseLogger, id: string, by: string) {
  const all = await store.classes();
  for (const course of all)
    await updateCourse(store.db, course.id, ({ activities, current }) => ({
      activities: activities.filter((other) => other !== id),
      current: current?.id === id ? null : current,
    }));
  const own = all.filter((one) => one.kind !== 'course' && (one.parent?.courseId ?? one.owner) === id);
  await deleteClasses(store, log, [...own.map((one) => one.id), id], { class: id, kind: 'damaged', by });
}

async function deleteClasses(
  store: ClassStore,
  log: FastifyBaseLogger,
  ids: readonly string[],
  entry: object,
) {
  const seats = await store.db.selectFrom('seats').select('id').where('class', 'in', ids).execute();
  const detached = await store.detachClasses(ids);
  log.warn(entry, 'A course, class or exam session was deleted');
  await disconnect(
    store,
    seats.map(({ id }) => id),
  );
  const deleting = detached
    ?.discard()
    .catch((error: unknown) => log.warn({ err: error }, 'The periodic cleanup will finish deleting a class'));
  await Promise.race([deleting, sleep(DELETION_WAIT_MS, null, { ref: false })]);
}

/** Deletes everything that has expired. Only an operator's `--delete-expired` leads here. */
export async function deleteExpiredClasses(store: ClassStore, log: FastifyBaseLogger, now: number) {
  const all = await store.classes();
  const expired = new Set(
    omitActivities(all.map(toClassRecord))
      .filter((one) => isExpired(one, now))
      .map(({ id }) => id),
  );
  for (const one of all) if (expired.has(one.id)) await deleteClass(store, log, one, '--delete-expired');
  if (expired.size > 0) await store.removeUnusedLevels();
}
