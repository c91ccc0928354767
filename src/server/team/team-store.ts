import { type TeamEvent, teamRoles } from '#classroom';
import { hashToken, newId } from '../secrets.ts';
import type { Queries } from '../store/database.ts';
import { fromJson, toJson } from '../store/json.ts';
import type { Tables } from '../store/tables.ts';

export type Member = Tables['team_members'] & { readonly name: string };

/** Identifies a team. A removed member's row has a different class, and so is not part of it. */
export type TeamKey = Pick<Member, 'class' | 'team'>;

/** Selects members with their team's version. */
const selectMembers = (db: Queries) =>
  db
    .selectFrom('team_members as member')
    .innerJoin('seats', 'seats.id', 'member.seat')
    .innerJoin('teams', (join) =>
      join.onRef('teams.seat', '=', 'member.team').onRef('teams.class', '=', 'member.class'),
    )
    .selectAll('member')
    .select(['seats.name', 'teams.version', 'teams.events', 'teams.host']);

export const findMember = (db: Queries, seat: string) =>
  selectMembers(db).where('seats.id', '=', seat).executeTakeFirst();

const byRole = (a: Member, b: Member): number => teamRoles.indexOf(a.role) - teamRoles.indexOf(b.role);

export async function listMembers(db: Queries, key: TeamKey) {
  const query = selectMembers(db).where('member.class', '=', key.class).where('member.team', '=', key.team);
  return (await query.execute()).sort(byRole);
}

/** Returns the members of each team in a lab, by the ID of the team's seat. */
export async function listTeams(db: Queries, labId: string): Promise<ReadonlyMap<string, readonly Member[]>> {
  const rows = await db.selectFrom('teams').select('seat').where('class', '=', labId).execute();
  const teams = new Map(rows.map(({ seat }): [string, Member[]] => [seat, []]));
  const members = await selectMembers(db).where('member.class', '=', labId).execute();
  for (const member of members.sort(byRole)) teams.get(member.team)?.push(member);
  return teams;
}

/** Marks a team as changed and returns it. Other transactions that change the team wait for this one. */
export const lockTeam = (db: Queries, team: string) =>
  db
    .updateTable('teams')
    .set((eb) => ({ version: eb('version', '+', 1) }))
    .where('seat', '=', team)
    .returningAll()
    .executeTakeFirst();

/** Revokes the host's token for the team's desk, and returns a new one. */
export async function replaceDeskToken(db: Queries, team: string): Promise<string> {
  const token = newId();
  await db
    .updateTable('seats')
    .set({ token: hashToken(token) })
    .where('id', '=', team)
    .execute();
  return token;
}

/** Stores an event under the number `n`. Call it within a transaction, after `lockTeam`. */
export async function insertEvent(db: Queries, key: TeamKey, { n, id, ...body }: TeamEvent): Promise<void> {
  await db
    .insertInto('team_events')
    .values({ seat: key.team, class: key.class, n, id, body: toJson(body) })
    .execute();
  await db.updateTable('teams').set({ events: n }).where('seat', '=', key.team).execute();
}

/** Records that a member has done something in an attempt. Call it within a transaction, after `lockTeam`. */
export async function markActive(db: Queries, member: Member, attempt: number): Promise<void> {
  const known = fromJson(member.activity);
  if (known[attempt]) return;
  const activity = toJson({ ...known, [attempt]: true });
  await db.updateTable('team_members').set({ activity }).where('seat', '=', member.seat).execute();
}

export async function listEventsAfter(
  db: Queries,
  team: string,
  after: number,
): Promise<readonly TeamEvent[]> {
  const rows = await db
    .selectFrom('team_events')
    .select(['n', 'id', 'body'])
    .where('seat', '=', team)
    .where('n', '>', after)
    .orderBy('n')
    .execute();
  return rows.map(({ n, id, body }) => ({ ...fromJson(body), n, id }));
}
