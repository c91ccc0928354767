import type { Authorship } from '#classroom';
import type { Course, Lab, SeatIn } from '../classes/class-kinds.ts';
import { appendHistory } from '../history/history-store.ts';
import { describeWorkRemoval } from '../history/remove.ts';
import { HttpError } from '../http/requests.ts';
import { newId } from '../secrets.ts';
import type { ServerServices } from '../services.ts';
import { lockClass } from '../store/class-rows.ts';
import type { Queries } from '../store/database.ts';
import { addMember, addTeam } from './form-teams.ts';
import { announceTeamChange } from './team-service.ts';
import { findMember, insertEvent, listTeams, lockTeam, type Member, replaceDeskToken } from './team-store.ts';

/**
 * Places a trainee in a team, or in a new one if `teamId` is null. Their grade from an earlier team is kept as a
 * minimum, as after a removal, so that a move never lowers a grade.
 */
export async function moveMember(
  services: ServerServices,
  trainee: SeatIn<Course>,
  lab: Lab,
  teamId: string | null,
  author: Authorship,
): Promise<void> {
  const { store, courses } = services;
  if (teamId !== null && !(await listTeams(store.db, lab.id)).has(teamId)) throw new HttpError(404, 'noSeat');
  const seat = await store.seatBy('id', await courses.roster.reserveLabSeat(trainee, lab));
  if (seat === null) throw new HttpError(404, 'noSeat');
  const { seenAnswers: _, ...work } = await describeWorkRemoval(services, { ...seat, class: lab }, 'keep');
  const changed = await store.db.transaction().execute(async (db) => {
    await lockClass(db, trainee.classId);
    if (!(await lockClass(db, lab.id))) throw new HttpError(404, 'noClass');
    const earlier = (await findMember(db, seat.id))?.team;
    if (earlier === teamId) return [];
    const team = teamId ?? (await addTeam(db, lab.id, (await listTeams(db, lab.id)).size + 1));
    const teams = earlier === undefined ? [team] : [earlier, team];
    // Uploads lock teams in the same order.
    for (const id of teams.toSorted((a, b) => a.localeCompare(b))) await lockTeam(db, id);
    const member = await findMember(db, seat.id);
    if (member !== undefined) {
      await leaveTeam(db, member);
      const move = { from: await readName(db, member.team), to: await readName(db, team) };
      await appendHistory(db, trainee.classId, { ...work, move, ...author });
    }
    await addMember(db, { class: lab.id, team }, seat.id);
    return teams;
  });
  for (const team of changed) await announceTeamChange(store, team);
}

const readName = async (db: Queries, seat: string): Promise<string> =>
  (await db.selectFrom('seats').select('name').where('id', '=', seat).executeTakeFirstOrThrow()).name;

async function leaveTeam(db: Queries, member: Member): Promise<void> {
  const { team, seat, role, name, visit } = member;
  const { size = 1, events = 0, host } = (await lockTeam(db, team)) ?? {};
  await db.deleteFrom('team_members').where('seat', '=', seat).execute();
  await db
    .updateTable('teams')
    .set({ size: size - 1 })
    .where('seat', '=', team)
    .execute();
  if (role === host) await replaceDeskToken(db, team);
  // A member who never opened the lab has left nothing that could be attributed to their successor.
  if (visit === '') return;
  await insertEvent(db, member, {
    n: events + 1,
    id: newId(),
    member: role,
    attempt: 0,
    action: { kind: 'left', name },
  });
}
