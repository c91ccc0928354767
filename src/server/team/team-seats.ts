import { type GradebookCell, type ReportedDeskState, type Teammate, withPredecessors } from '#classroom';
import type { Lab, SeatIn } from '../classes/class-kinds.ts';
import { type ActivitySeat, hasStartedLab } from '../course/activity-seats.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { Queries } from '../store/database.ts';
import { fromJson } from '../store/json.ts';
import type { Attendance } from '../store/tables.ts';
import { describeMembers } from './presence.ts';
import { findMember, listEventsAfter, listMembers, listTeams, type Member } from './team-store.ts';

export const isTeamLab = (one: SeatIn['class'] | undefined): boolean =>
  one?.kind === 'lab' && one.teamSize !== undefined;

/** The seat that holds a trainee's runs and, in a team, the attempts that count for them. */
interface RunSeat {
  readonly seat: string;
  readonly attendance?: Attendance;
  /** Whether the member has done anything, by attempt number. */
  readonly activity?: Readonly<Record<number, boolean>>;
}

const countAttended = ({ attendance }: Member): number => Object.keys(fromJson(attendance)).length;

/** A member who has never attended keeps their own, empty seat. */
export async function findRunSeat(db: Queries, seat: string): Promise<RunSeat> {
  const member = await findMember(db, seat);
  return member && countAttended(member) > 0
    ? { seat: member.team, attendance: fromJson(member.attendance), activity: fromJson(member.activity) }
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

/** Marks the cells, by trainee ID, of the members who did nothing in their graded attempt. */
export function withParticipation(
  seats: readonly (ActivitySeat & RunSeat)[],
  cells: readonly (readonly [string, GradebookCell])[],
): ReadonlyMap<string, GradebookCell> {
  const activity = new Map(seats.map((one) => [one.trainee, one.activity]));
  return new Map(
    cells.map(([trainee, cell]) => [
      trainee,
      activity.get(trainee)?.[cell.counted ?? 0] === false ? { ...cell, tookNoPart: true } : cell,
    ]),
  );
}

/** An attempt from before activity was recorded has no entry, and counts as active. */
function hasTakenPart({ attendance, activity }: Member): boolean {
  const known = fromJson(activity);
  return Object.keys({ ...fromJson(attendance), ...known }).some(
    (attempt) => known[Number(attempt)] !== false,
  );
}

/** Describes members in the same order, and marks those who have taken no part in a lab that has started. */
export function describeForInstructor(
  members: readonly Member[],
  state: ReportedDeskState | undefined,
): readonly Teammate[] {
  const idle = state && hasStartedLab(state) ? members.filter((one) => !hasTakenPart(one)) : [];
  return describeMembers(members).map((one) =>
    idle.some(({ role }) => role === one.role) ? { ...one, tookNoPart: true } : one,
  );
}

/** Whether a trainee has been placed in a team for a lab, and has not opened the lab since. */
export async function isAwaitedByTeam(db: Queries, trainee: string, labId: string): Promise<boolean> {
  const member = await db
    .selectFrom('activity_seats as link')
    .innerJoin('team_members', 'team_members.seat', 'link.seat')
    .select('visit')
    .where('link.trainee', '=', trainee)
    .where('team_members.class', '=', labId)
    .executeTakeFirst();
  return member?.visit === '';
}

/** Lists the seats that have a desk. In a team lab, these are the teams that still have members. */
export async function listDeskSeats(
  store: ClassStore,
  classId: string,
): Promise<readonly (SeatIn & { readonly members?: readonly Teammate[] })[]> {
  const seats = await store.seatsOf(classId);
  if (!isTeamLab(seats[0]?.class)) return seats;
  const [teams, states] = await Promise.all([listTeams(store.db, classId), store.states(classId)]);
  return seats.flatMap((seat) => {
    const members = teams.get(seat.id) ?? [];
    return members.length === 0
      ? []
      : { ...seat, members: describeForInstructor(members, states.get(seat.id)) };
  });
}

/** Returns the members of the team that has this seat, or undefined for any other seat. */
export async function findTeammates(db: Queries, seat: SeatIn): Promise<readonly Teammate[] | undefined> {
  if (!isTeamLab(seat.class)) return undefined;
  const members = await listMembers(db, { class: seat.classId, team: seat.id });
  return withPredecessors(describeMembers(members), await listEventsAfter(db, seat.id, 0));
}

/**
 * Lists the trainees' seats that a desk stands for, beginning with those who attended. Each member of a team has
 * their own grade to keep, void or restore.
 */
export async function listTraineeSeats(db: Queries, seat: SeatIn): Promise<readonly SeatIn[]> {
  const team = await db.selectFrom('teams').select('seat').where('seat', '=', seat.id).executeTakeFirst();
  if (team === undefined) return [seat];
  const members = await listMembers(db, { class: seat.classId, team: seat.id });
  return members
    .sort((a, b) => countAttended(b) - countAttended(a))
    .map(({ seat: id, name }) => ({ ...seat, id, name }));
}
