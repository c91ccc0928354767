import { hasStartedLab } from '../course/activity-seats.ts';
import { HttpError } from '../http/requests.ts';
import type { Queries } from '../store/database.ts';
import { fromJson, toJson } from '../store/json.ts';
import { listEventsAfter, listMembers, lockTeam, type Member, replaceDeskToken } from './team-store.ts';

/**
 * Makes a member the incident lead, who takes their role in turn. The log identifies members by role, so this is
 * possible only before the first run has begun. Call it within a transaction.
 */
export async function swapWithLead(db: Queries, member: Member): Promise<void> {
  const { team } = member;
  const { host } = (await lockTeam(db, team)) ?? {};
  const members = await listMembers(db, member);
  const own = members.find(({ seat }) => seat === member.seat);
  const lead = members.find(({ role }) => role === 'lead');
  const state = await db.selectFrom('states').select('body').where('seat', '=', team).executeTakeFirst();
  const events = await listEventsAfter(db, team, 0);
  const hasBegun =
    (state && hasStartedLab(fromJson(state.body))) || events.some(({ action }) => action.kind === 'command');
  if (own === undefined || lead === undefined || hasBegun) throw new HttpError(409, 'rolesFixed');
  for (const [from, { role }] of [
    [own, lead],
    [lead, own],
  ] as const) {
    await db.updateTable('team_members').set({ role }).where('seat', '=', from.seat).execute();
    if (host === from.role) await replaceDeskToken(db, team);
    for (const { n, attempt, action } of events.filter((event) => event.member === from.role))
      await db
        .updateTable('team_events')
        .set({ body: toJson({ member: role, attempt, action }) })
        .where('seat', '=', team)
        .where('n', '=', n)
        .execute();
  }
}
