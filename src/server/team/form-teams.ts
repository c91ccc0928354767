import { randomInt } from 'node:crypto';
import { divideIntoTeams, findFreeRole, type TeamSize } from '#classroom';
import type { Course } from '../classes/class-kinds.ts';
import { HttpError } from '../http/requests.ts';
import { hashToken, newId, SEED_UPPER_BOUND } from '../secrets.ts';
import { lockClass } from '../store/class-rows.ts';
import type { Queries } from '../store/database.ts';
import { insertForSeat } from '../store/insert-for-seat.ts';
import { fromJson, toJson } from '../store/json.ts';
import { findMember, listMembers, listTeams, lockTeam, type TeamKey } from './team-store.ts';

/**
 * Gives a team to each of a lab's seats that has none. The first call divides the class, in the order of `seats`.
 * Later arrivals fill the vacancies in unfinished teams, and otherwise start new ones.
 */
export async function placeInTeams(
  queries: Queries,
  course: Course,
  labId: string,
  size: TeamSize,
  seats: readonly string[],
): Promise<void> {
  await queries.transaction().execute(async (db) => {
    if (!(await lockClass(db, labId))) return;
    const teams = await listTeams(db, labId);
    const placed = new Set([...teams.values()].flat().map(({ seat }) => seat));
    const remaining: string[] = [];
    for (const seat of seats.filter((one) => !placed.has(one))) {
      const vacancy = teams.size === 0 ? undefined : await findVacancy(db, labId, size);
      if (vacancy === undefined) remaining.push(seat);
      else await addMember(db, { class: labId, team: vacancy }, seat);
    }
    const groups = divideIntoTeams(remaining, size, await countOtherTeamLabs(db, course, labId));
    for (const [index, group] of groups.entries()) {
      const team = await addTeam(db, labId, teams.size + index + 1);
      for (const seat of group) await addMember(db, { class: labId, team }, seat);
    }
  });
}

async function countOtherTeamLabs(db: Queries, { activities }: Course, labId: string): Promise<number> {
  const labs = await db
    .selectFrom('teams')
    .select('class')
    .distinct()
    .where('class', 'in', activities)
    .execute();
  return labs.filter((lab) => lab.class !== labId).length;
}

/** A removed member leaves no vacancy, so that a trainee whose work was removed cannot return to their team. */
async function findVacancy(db: Queries, labId: string, size: TeamSize): Promise<string | undefined> {
  const teams = await db
    .selectFrom('teams')
    .leftJoin('states', 'states.seat', 'teams.seat')
    .select(['teams.seat', 'states.body'])
    .where('teams.class', '=', labId)
    .where('size', '>', 0)
    .where('size', '<', size)
    .where('size', '=', (eb) =>
      eb
        .selectFrom('team_members')
        .select(eb.fn.countAll<number>().as('count'))
        .where('team_members.class', '=', labId)
        .whereRef('team', '=', 'teams.seat'),
    )
    .orderBy('size')
    .execute();
  return teams.find(({ body }) => body === null || !fromJson(body).isFinished)?.seat;
}

export async function addTeam(db: Queries, labId: string, number: number): Promise<string> {
  const id = newId();
  // The ID is the unique key, because a trainee can have the same name. `joined` keeps the teams in order.
  const names = { name: `Team ${number}`, called: id };
  await db
    .insertInto('seats')
    .values({
      id,
      class: labId,
      ...names,
      token: hashToken(newId()),
      seed: randomInt(SEED_UPPER_BOUND),
      joined: Date.now() + number,
    })
    .execute();
  await insertForSeat(db, 'teams', id, { size: 0, host: 'operator', version: 0, events: 0 });
  return id;
}

async function requireFreeRole(db: Queries, key: TeamKey) {
  const role = findFreeRole(await listMembers(db, key));
  if (role === undefined) throw new HttpError(409, 'teamFull');
  return role;
}

/** Gives a restored seat a free role if the instructor has filled its own. Call it within a transaction. */
export async function resolveRoleConflict(db: Queries, seat: string): Promise<void> {
  const member = await findMember(db, seat);
  if (member === undefined) return;
  await lockTeam(db, member.team);
  if ((await listMembers(db, member)).filter(({ role }) => role === member.role).length === 1) return;
  const role = await requireFreeRole(db, member);
  await db.updateTable('team_members').set({ role }).where('seat', '=', seat).execute();
}

export async function addMember(db: Queries, key: TeamKey, seat: string): Promise<void> {
  const { team } = key;
  const { size = 0 } = (await lockTeam(db, team)) ?? {};
  const role = await requireFreeRole(db, key);
  await insertForSeat(db, 'team_members', seat, {
    team,
    role,
    visit: '',
    seen: 0,
    attendance: toJson({}),
    activity: toJson({}),
  });
  await db
    .updateTable('teams')
    .set({ size: size + 1 })
    .where('seat', '=', team)
    .execute();
}
