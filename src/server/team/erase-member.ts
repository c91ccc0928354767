import { sql } from 'kysely';
import type { HistoryEntry } from '#classroom';
import type { Queries } from '../store/database.ts';
import { fromJson, toJson } from '../store/json.ts';
import { getOriginalKey } from '../store/removed-rows.ts';
import { SEAT_TABLES } from '../store/tables.ts';
import { lockTeam, replaceDeskToken } from './team-store.ts';

/** Takes the place of an erased predecessor's name, so that their actions are not attributed to their successor. */
const ERASED_NAME = '?';

/**
 * Erases a trainee from the teams that they belong or belonged to, and returns the IDs of those teams. A team loses
 * all of its messages, because any of them can name the trainee. Its run identifies members only by role, and is
 * kept for as long as it has another member. Call it within a transaction, before the seats are deleted.
 *
 * @param entries the trainee's history entries
 */
export async function eraseFromTeams(
  db: Queries,
  classKeys: readonly string[],
  seatKeys: readonly string[],
  entries: readonly HistoryEntry[],
): Promise<readonly string[]> {
  const teams = await db.selectFrom('teams').selectAll().where('class', 'in', classKeys).execute();
  if (teams.length === 0) return [];
  const ids = teams.map(({ seat }) => getOriginalKey(seat));
  const allMembers = await db.selectFrom('team_members').selectAll().where('team', 'in', ids).execute();
  const former = await eraseDepartures(db, classKeys, entries);
  // Deleting removed work permanently leaves no record of its team, except that the team is a member short.
  const isPurged = entries.some(({ purged }) => purged !== undefined);
  const changed: string[] = [];
  // Uploads lock teams in the same order.
  for (const { seat: key, size, host } of teams.toSorted((a, b) => a.seat.localeCompare(b.seat))) {
    const id = getOriginalKey(key);
    const members = allMembers.filter(({ team }) => team === id);
    const own = members.filter(({ seat }) => seatKeys.includes(seat));
    if (own.length === 0 && !former.has(key) && !(isPurged && members.length < size)) continue;
    changed.push(id);
    await lockTeam(db, key);
    if (own.some(({ seat, role }) => seat === getOriginalKey(seat) && role === host))
      await replaceDeskToken(db, id);
    const remaining = members.length - own.length;
    await db.updateTable('teams').set({ size: remaining }).where('seat', '=', key).execute();
    await db.deleteFrom('team_events').where('seat', '=', key).where(hasKind('message')).execute();
    // The empty team keeps its number.
    if (remaining === 0)
      for (const table of SEAT_TABLES)
        if (table !== 'teams') await db.deleteFrom(table).where('seat', '=', key).execute();
  }
  return changed;
}

const hasKind = (kind: 'message' | 'left') => sql<boolean>`body like ${`%"action":{"kind":"${kind}"%`}`;

/** Removes the name that a trainee left behind when they were moved. Returns the keys of the teams that they left. */
async function eraseDepartures(db: Queries, classKeys: readonly string[], entries: readonly HistoryEntry[]) {
  const events = await db
    .selectFrom('team_events')
    .select(['seat', 'class', 'n', 'body'])
    .where('class', 'in', classKeys)
    .where(hasKind('left'))
    .execute();
  const teams = new Set<string>();
  for (const { body, ...key } of events) {
    const { action, ...event } = fromJson(body);
    const isOwnMove = (entry: HistoryEntry) =>
      entry.kind === 'workRemoved' &&
      entry.move !== undefined &&
      entry.activity.id === getOriginalKey(key.class) &&
      action.kind === 'left' &&
      action.name === entry.trainee.name;
    if (!entries.some(isOwnMove)) continue;
    teams.add(key.seat);
    await db
      .updateTable('team_events')
      .set({ body: toJson({ ...event, action: { kind: 'left', name: ERASED_NAME } }) })
      .where((eb) => eb.and(key))
      .execute();
  }
  return teams;
}
