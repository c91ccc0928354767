import type { Teammate } from '#classroom';
import type { Lab, SeatIn } from '../class-kinds.ts';
import type { ActivitySeat } from '../course/activity-seats.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { Queries } from '../store/database.ts';
import { fromJson } from '../store/json.ts';
import type { Attendance } from '../store/tables.ts';
import { describeMembers } from './presence.ts';
import { findMember, listMembers, listTeams, type Member } from './team-store.ts';

export const isTeamLab = (one: SeatIn['class'] | undefined): boolean =>
  one?.kind === 'lab' && one.teamSize !== undefined;

/** The seat that holds a trainee's runs and, in a team, the attempts that count for them. */
interface RunSeat {
  readonly seat: string;
  readonly attendance?: Attendance;
}

const countAttended = ({ attendance }: Member): number => Object.keys(fromJson(attendance)).length;

/** A member who has never attended keeps their own, empty seat. */
export async function findRunSeat(db: Queries, seat: string): Promise<RunSeat> {
  const member = await findMember(db, 'id', seat);
  return member && countAttended(member) > 0
    ? { seat: member.team, attendance: fromJson(member.attendance) }
    : { seat };
}

/** Makes the links of a lab's trainees point to the seats that hold their runs. */
export async function withRunSeats(
  db: Queries,
  lab: Lab,
  links: readonly ActivitySeat[],
): Promise<readonly (ActivitySeat & RunSeat)[]> {
  if (!isTeamLab(lab)) return links;
  return Promise.all(links.map(async (link) => ({ ...link, ...(await findRunSeat(db, link.seat)) })));
}

/** Lists the seats that have a desk. In a team lab, these are the teams that still have members. */
export async function listDeskSeats(
  store: ClassStore,
  classId: string,
): Promise<readonly (SeatIn & { readonly members?: readonly Teammate[] })[]> {
  const seats = await store.seatsOf(classId);
  if (!isTeamLab(seats[0]?.class)) return seats;
  const teams = await listTeams(store.db, classId);
  return seats.flatMap((seat) => {
    const members = teams.get(seat.id) ?? [];
    return members.length === 0 ? [] : { ...seat, members: describeMembers(members) };
  });
}

/** Returns the members of the team that has this seat, or undefined for any other seat. */
export async function findTeammates(db: Queries, seat: SeatIn): Promise<readonly Teammate[] | undefined> {
  if (!isTeamLab(seat.class)) return undefined;
  return describeMembers(await listMembers(db, { class: seat.classId, team: seat.id }));
}

/**
 * Lists the trainees' seats that a desk stands for, beginning with those who attended. A team's work is removed
 * member by member, so that each grade can be kept, voided or restored.
 */
export async function listTraineeSeats(db: Queries, seat: SeatIn): Promise<readonly SeatIn[]> {
  const team = await db.selectFrom('teams').select('seat').where('seat', '=', seat.id).executeTakeFirst();
  if (team === undefined) return [seat];
  const members = await listMembers(db, { class: seat.classId, team: seat.id });
  return members
    .sort((a, b) => countAttended(b) - countAttended(a))
    .map(({ seat: id, name }) => ({ ...seat, id, name }));
}
