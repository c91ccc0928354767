import { setTimeout } from 'node:timers/promises';
import type { FastifyBaseLogger } from 'fastify';
import type { HistoryEntry, InstructorCommand, StoredTrainee } from '#classroom';
import { deleteRequestsFor } from '../admission/seat-requests.ts';
import { type AnyClass, listClassIds } from '../classes/class-kinds.ts';
import { lockClass } from '../store/class-rows.ts';
import type { ClassStore } from '../store/class-store.ts';
import { inBatches, type Queries } from '../store/database.ts';
import { DetachedRows } from '../store/detached-rows.ts';
import { type ErasureRequest, markErasure } from '../store/erasures.ts';
import { fromJson, toJson } from '../store/json.ts';
import {
  deleteSeats,
  getOriginalKey,
  getRemovalPrefix,
  REMOVED_KEY_PATTERN,
  selectKeyCopies,
} from '../store/removed-rows.ts';
import { eraseFromTeams } from '../team/erase-member.ts';
import { announceTeamChange } from '../team/team-service.ts';
import { appendHistory, readHistory } from './history-store.ts';
import { disconnect } from './remove.ts';

/** A desk's last upload can be written just after its seat was deleted. */
const LATE_UPLOAD_MS = 250;

/** Lists everyone whose name a course or a standalone class stores, including removed trainees. */
export async function listStoredTrainees(db: Queries, classId: string): Promise<readonly StoredTrainee[]> {
  const removed = (await readHistory(db, classId)).flatMap(({ trainee, at }) =>
    trainee === undefined ? [] : { ...trainee, removedAt: at },
  );
  const current = await db.selectFrom('seats').select(['id', 'name']).where('class', '=', classId).execute();
  return [...new Map([...removed, ...current].map((one) => [one.id, one])).values()];
}

/**
 * Permanently deletes everything that a course or a standalone class stores about one trainee, including their
 * removed work and their history entries. The history records only that someone was erased. Returns false if there
 * is no such trainee.
 */
export async function eraseTrainee(
  store: ClassStore,
  log: FastifyBaseLogger,
  { classId, trainee, author }: ErasureRequest,
): Promise<boolean> {
  const root = await store.classBy('id', classId);
  if (root === null) return false;
  // The seats of an activity change their keys while it is being removed or restored.
  for (const { kind, activity } of await readHistory(store.db, root.id))
    if (kind === 'activityRemoved') await DetachedRows.waitUntilGone(store.database, activity.id);
  const deleted = await store.db.transaction().execute(async (db) => {
    await lockClass(db, root.id);
    const found = (await listStoredTrainees(db, root.id)).find(({ id }) => id === trainee);
    if (found === undefined) return null;
    await deleteRequestsFor(db, root.id, found.name);
    // The new entry comes first, so that the numbers of the deleted entries are never used again.
    await appendHistory(db, root.id, { kind: 'traineeErased', ...author });
    await markErasure(db);
    return deleteTrainee(db, root, trainee);
  });
  if (deleted === null) return false;
  log.warn({ class: root.id, by: author.by }, 'A trainee was erased');
  const { ids, teams } = deleted;
  await disconnect(store, ids);
  for (const team of teams) await announceTeamChange(store, team);
  await setTimeout(LATE_UPLOAD_MS);
  if (ids.length === 0) return true;
  await store.db.transaction().execute(async (db) => {
    await deleteSeats(db, ids);
    await markErasure(db);
  });
  return true;
}

/** Returns the IDs of the seats that were in use, and of the teams that have changed. */
async function deleteTrainee(db: Queries, root: AnyClass, trainee: string) {
  const history = await readHistory(db, root.id);
  const entries = history.filter((entry) => entry.trainee?.id === trainee);
  const { seatKeys, current } = await findSeats(db, root, trainee, listSeatsIn(entries));
  const classKeys = [
    ...listClassIds(root),
    ...history.flatMap(({ kind, n, activity }) =>
      kind === 'activityRemoved' ? getRemovalPrefix(root.id, n) + activity.id : [],
    ),
  ];
  const teams = await eraseFromTeams(db, classKeys, seatKeys, entries);
  for (const batch of inBatches(seatKeys)) await deleteSeats(db, batch);
  // An adjustment is removed together with its activity, even if the trainee has no seat there.
  await db
    .deleteFrom('adjustments')
    .where(selectKeyCopies('class', root.id))
    .where(selectKeyCopies('seat', trainee))
    .execute();
  await deleteEntries(db, classKeys, new Set([trainee, ...seatKeys]));
  const others = history.filter((entry) => !entries.includes(entry));
  await removeMissingRecipients(db, classKeys, listSeatsIn(others));
  return { ids: current, teams };
}

/**
 * Returns the keys of all of a trainee's seats, and the IDs of those that are not removed. The history of a loaded
 * archive can name the seats of the original course, which must not be touched.
 */
async function findSeats(db: Queries, root: AnyClass, trainee: string, named: readonly string[]) {
  const isOwn = (row: { readonly class: string }) =>
    listClassIds(root).some((id) => row.class === id || row.class.startsWith(getRemovalPrefix(id)));
  const links = await db
    .selectFrom('activity_seats')
    .selectAll()
    .where(selectKeyCopies('trainee', trainee))
    .execute();
  const linked = links.filter(isOwn).map(({ seat }) => seat);
  const ids = new Set([trainee, ...named, ...linked.map(getOriginalKey)]);
  const candidates = await db
    .selectFrom('seats')
    .select(['id', 'class'])
    .where((eb) => eb('id', 'in', [...ids]).or('id', 'like', REMOVED_KEY_PATTERN))
    .execute();
  const own = candidates
    .filter((seat) => ids.has(getOriginalKey(seat.id)) && isOwn(seat))
    .map(({ id }) => id);
  // An upload that arrived during a removal has left rows under an ID that no seat has.
  const unused = [...ids].filter((id) => !candidates.some((seat) => seat.id === id));
  return {
    seatKeys: [...new Set([...own, ...linked, ...unused])],
    current: own.filter((key) => ids.has(key)),
  };
}

const listSeatsIn = (entries: readonly HistoryEntry[]): readonly string[] =>
  entries.flatMap((entry) => ('seat' in entry ? entry.seat : []));

/** An activity has entries of its own if it existed before its LMS course did. */
async function deleteEntries(db: Queries, classKeys: readonly string[], ids: ReadonlySet<string>) {
  const rows = await db.selectFrom('history').selectAll().where('class', 'in', classKeys).execute();
  for (const { body, ...key } of rows)
    if (ids.has(fromJson(body).trainee?.id ?? ''))
      await db
        .deleteFrom('history')
        .where((eb) => eb.and(key))
        .execute();
}

/**
 * Removes the seats that no longer exist from the instructor's commands, and deletes a command that has no other
 * recipient. This includes seats that were deleted earlier, whose link to their trainee is gone.
 *
 * @param spared the deleted seats of other trainees, who get the same ID when they start again
 */
async function removeMissingRecipients(db: Queries, classKeys: readonly string[], spared: readonly string[]) {
  const seats = await db
    .selectFrom('seats')
    .select('id')
    .where((eb) => eb('class', 'in', classKeys).or('id', 'like', REMOVED_KEY_PATTERN))
    .execute();
  const known = new Set([...spared, ...seats.map(({ id }) => getOriginalKey(id))]);
  const pickKnown = (bySeat: Readonly<Record<string, number>> | undefined) =>
    bySeat && Object.fromEntries(Object.entries(bySeat).filter(([seat]) => known.has(seat)));
  const rows = await db
    .selectFrom('orders')
    .select(['class', 'n', 'body'])
    .where('class', 'in', classKeys)
    .execute();
  for (const { body, ...key } of rows) {
    const command: Omit<InstructorCommand, 'n' | 'given'> = fromJson(body);
    if (command.to === 'all' || command.to.every((seat) => known.has(seat))) continue;
    const to = command.to.filter((seat) => known.has(seat));
    const changed = {
      ...command,
      to,
      attempts: pickKnown(command.attempts),
      seeds: pickKnown(command.seeds),
    };
    if (to.length === 0)
      await db
        .deleteFrom('orders')
        .where((eb) => eb.and(key))
        .execute();
    else
      await db
        .updateTable('orders')
        .set({ body: toJson(changed) })
        .where((eb) => eb.and(key))
        .execute();
  }
}
