import { type HistoryEntry, toNameKey } from '#classroom';
import { mergeAnswerKeys } from '#session';
import type { Lab, SeatIn } from '../classes/class-kinds.ts';
import { listActivitySeats } from '../course/activity-seats.ts';
import type { ClassStore } from '../store/class-store.ts';
import { findRunSeat } from '../team/team-seats.ts';
import { findHistoryId, readHistory } from './history-store.ts';

/** Returns the answers that a trainee has opened in a course's labs, by level ID. Undefined if there are none. */
export async function readSeenAnswersByLevel(store: ClassStore, trainee: string) {
  const byLevel = new Map<string, readonly string[]>();
  for (const { seat, classId } of await listActivitySeats(store.db, 'trainee', trainee)) {
    const run = await findRunSeat(store.db, seat);
    const seen = (await store.state(run.seat))?.seenAnswers;
    const lab = seen === undefined ? null : await store.classBy('id', classId);
    if (lab?.kind === 'lab') byLevel.set(lab.levelId, mergeAnswerKeys(byLevel.get(lab.levelId), seen) ?? []);
  }
  return byLevel.size === 0 ? undefined : Object.fromEntries(byLevel);
}

/**
 * Lists the answers that a trainee opened in runs of this lab that have been removed. A trainee who was removed
 * from the course and has joined again is recognized by name, as they are when they resume.
 */
export async function listRemovedAnswers(store: ClassStore, { id, name, class: lab }: SeatIn<Lab>) {
  const history = await readHistory(store.db, await findHistoryId(store, lab));
  const [link] = await listActivitySeats(store.db, 'seat', id);
  const isFormerSelf = (entry: HistoryEntry) =>
    entry.kind === 'traineeRemoved' &&
    entry.restored === undefined &&
    toNameKey(entry.trainee.name) === toNameKey(name);
  // A course that was loaded from an archive has new seat IDs.
  const own = new Set([link?.trainee, ...history.filter(isFormerSelf).map(({ trainee }) => trainee?.id)]);
  return history.flatMap((entry) => {
    if (entry.kind === 'traineeRemoved')
      return own.has(entry.trainee.id) ? (entry.seenAnswersByLevel?.[lab.levelId] ?? []) : [];
    const isThisLab = entry.kind === 'workRemoved' && entry.activity.id === lab.id;
    return isThisLab && (entry.seat === id || own.has(entry.trainee.id)) ? (entry.seenAnswers ?? []) : [];
  });
}
