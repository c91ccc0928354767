import { randomInt } from 'node:crypto';
import { divideIntoTeams, type TeamRole, type TeamSize, teamRoles } from '#classroom';
import type { Course } from '../class-kinds.ts';
import { hashToken, newId, SEED_UPPER_BOUND } from '../secrets.ts';
import { lockClass } from '../store/class-rows.ts';
import type { Queries } from '../store/database.ts';
import { insertForSeat } from '../store/insert-for-seat.ts';
import { fromJson, toJson } from '../store/json.ts';
import type { Attendance } from '../store/tables.ts';
import { listTeams, lockTeam } from './team-store.ts';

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
      else await addMember(db, vacancy, seat);
    }
    const groups = divideIntoTeams(remaining, size, await countOtherTeamLabs(db, course, labId));
    for (const [index, group] of groups.entries()) {
      const team = await addTeam(db, labId, teams.size + index + 1);
      for (const seat of group) await addMember(db, team, seat);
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

/** A team that has lost a member has no vacancy, so that a trainee whose work was removed cannot return to it. */
async function findVacancy(db: Queries, labId: string, size: TeamSize): Promise<string | undefined> {
  const teams = await db
    .selectFrom('teams')
    .leftJoin('states', 'states.seat', 'teams.seat')
    .select(['teams.seat', 'states.body'])
    .where('teams.class', '=', labId)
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

async function addTeam(db: Queries, labId: string, number: number): Promise<string> {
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

async function addMember(db: Queries, team: string, seat: string): Promise<void> {
  const { size = 0 } = (await lockTeam(db, team)) ?? {};
  const role = teamRoles[size] as TeamRole;
  await insertForSeat(db, 'team_members', seat, {
    team,
    role,
    visit: '',
    seen: 0,
    attendance: toJson<Attendance>({}),
  });
  await db
    .updateTable('teams')
    .set({ size: size + 1 })
    .where('seat', '=', team)
    .execute();
}
