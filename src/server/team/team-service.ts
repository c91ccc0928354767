import { EventEmitter } from 'node:events';
import {
  isCommandInRoles,
  listActionCommands,
  TEAM_POLL_MS,
  type TeamCursor,
  type TeamEvent,
  type TeamUpdate,
} from '#classroom';
import { HttpError } from '../http/requests.ts';
import { toOwnCommand } from '../lab/command-recipients.ts';
import { newId } from '../secrets.ts';
import { batchCalls } from '../store/batch-calls.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { Queries } from '../store/database.ts';
import { fromJson, toJson } from '../store/json.ts';
import { describeClock, describeMembers, listRolesOf, listSeenSeats, SEEN_INTERVAL_MS } from './presence.ts';
import {
  findMember,
  insertEvent,
  listEventsAfter,
  listMembers,
  lockTeam,
  type Member,
  markActive,
  replaceDeskToken,
} from './team-store.ts';

/** Limits the storage that one team can use. Commands have a higher limit, so that messages cannot block a run. */
const MAX_EVENTS = { command: 10_000, other: 5000 };

/** Connects the members of teams. All state is in the database, so any server can answer any request. */
export class TeamService {
  private readonly store: ClassStore;
  /** Emits a team's ID when the team changes. */
  private readonly changes = new EventEmitter().setMaxListeners(0);
  private readonly markSeen = batchCalls((seats: readonly string[]) =>
    this.store.db.updateTable('team_members').set({ seen: Date.now() }).where('seat', 'in', seats).execute(),
  );

  constructor(store: ClassStore) {
    this.store = store;
    store.database.subscribe((notification) => {
      const [topic, team = ''] = notification.split(' ');
      if (topic === 'team') this.changes.emit(team);
    });
  }

  /** Begins a visit. If the member performs the operator's role, their browser becomes the host. */
  async beginVisit(member: Member) {
    const { team, seat, role } = member;
    await this.notePresence(member, await listMembers(this.store.db, member));
    const id = newId();
    const deskToken = await this.store.db.transaction().execute(async (db) => {
      await lockTeam(db, team);
      const members = await listMembers(db, member);
      await requireMember(db, member, members);
      await db.updateTable('team_members').set({ visit: id }).where('seat', '=', seat).execute();
      if (!listRolesOf(role, members).includes('operator')) return null;
      await db.updateTable('teams').set({ host: role }).where('seat', '=', team).execute();
      return replaceDeskToken(db, team);
    });
    await announceTeamChange(this.store, team);
    return { id, deskToken };
  }

  /** Stores a member's action under the team's next number. A duplicate is ignored. */
  async addEvent(member: Member, { id, attempt, action }: Omit<TeamEvent, 'n' | 'member'>): Promise<void> {
    const { team, role } = member;
    await this.store.db.transaction().execute(async (db) => {
      const { events = 0, host } = (await lockTeam(db, team)) ?? {};
      const n = events + 1;
      const members = await listMembers(db, member);
      const own = await requireMember(db, member, members);
      if (action.kind === 'active' || action.kind === 'command') await markActive(db, own, attempt);
      if (action.kind === 'active') return;
      const duplicate = db
        .selectFrom('team_events')
        .select('n')
        .where('seat', '=', team)
        .where('id', '=', id);
      if ((await duplicate.executeTakeFirst()) !== undefined) return;
      const limit = MAX_EVENTS[action.kind === 'command' || action.kind === 'rejected' ? 'command' : 'other'];
      if (n > limit) throw new HttpError(409, 'tooManyEvents', limit);
      // A member who has just reconnected can send before they count as present.
      const roles = [role, ...listRolesOf(role, members)];
      const foreign = listActionCommands(action).find(({ type }) => !isCommandInRoles(type, roles));
      if (foreign !== undefined) throw new HttpError(403, 'notInRole', foreign.type);
      // The next host decides again about an action that it has not seen rejected.
      if (action.kind === 'rejected' && role !== host) throw new HttpError(403, 'notInRole', action.kind);
      await insertEvent(db, member, { n, id, member: role, attempt, action });
    });
    await announceTeamChange(this.store, team);
  }

  /** Records that a member is present, and waits until their team has changed or the poll has timed out. */
  async waitForChange(member: Member, version: number): Promise<void> {
    let wake = () => {};
    const woken = new Promise<void>((resolve) => {
      wake = resolve;
    });
    const timer = setTimeout(wake, TEAM_POLL_MS).unref();
    // Subscribe before reading the version, so that no change is missed.
    this.changes.on(member.team, wake);
    try {
      const members = await listMembers(this.store.db, member);
      if (Date.now() - member.seen > SEEN_INTERVAL_MS) await this.notePresence(member, members);
      if (members[0]?.version === version) await woken;
    } finally {
      clearTimeout(timer);
      this.changes.off(member.team, wake);
    }
  }

  /** Returns what has happened since a cursor. Throws if the member has been moved or removed. */
  async readUpdate(member: Member, cursor: TeamCursor): Promise<TeamUpdate> {
    const { store } = this;
    const { team } = member;
    const members = await listMembers(store.db, member);
    const own = await requireMember(store.db, member, members);
    const state = await store.state(team);
    const { attempt = 1, seq = 0, now = 0, have = 0 } = state ?? {};
    if (!state?.isFinished) await this.noteAttendance(own, attempt);
    const events = own.events > cursor.events ? await listEventsAfter(store.db, team, cursor.events) : [];
    // The members receive the instructor's commands when the host does.
    const orders = have > cursor.orders ? await store.commandsAfter(member.class, cursor.orders) : [];
    const desk = orders.length === 0 ? null : await store.seatBy('id', team);
    return {
      visit: own.visit,
      cursor: {
        version: own.version,
        attempt,
        seq,
        events: events.at(-1)?.n ?? cursor.events,
        orders: orders.at(-1)?.n ?? cursor.orders,
      },
      members: describeMembers(members),
      events,
      orders: orders.flatMap((order) => (desk && toOwnCommand(order, desk)) ?? []),
      entries:
        state === null
          ? []
          : (await store.run(team, state, attempt === cursor.attempt ? cursor.seq : 0)).entries,
      now,
      clock: describeClock(
        state,
        members.find(({ role }) => role === own.host),
        Date.now(),
      ),
    };
  }

  private async noteAttendance(member: Member, attempt: number): Promise<void> {
    const known = fromJson(member.attendance);
    if (attempt in known) return;
    const attendance = toJson({ ...known, [attempt]: Date.now() });
    await this.store.db
      .updateTable('team_members')
      .set({ attendance, activity: toJson({ [attempt]: false, ...fromJson(member.activity) }) })
      // If another request has changed the member, the next poll tries again.
      .where((eb) => eb.and({ seat: member.seat, team: member.team, activity: member.activity }))
      .execute();
  }

  private async notePresence({ seat }: Member, members: readonly Member[]): Promise<void> {
    await Promise.all(listSeenSeats(seat, members, Date.now()).map(this.markSeen));
  }
}

/** Returns a member's current row, which can have changed since their request began. */
async function requireMember<T extends Member>(
  db: Queries,
  { seat }: Member,
  members: readonly T[],
): Promise<T> {
  const own = members.find((one) => one.seat === seat);
  if (own !== undefined) return own;
  throw (await findMember(db, seat)) ? new HttpError(409, 'moved') : new HttpError(404, 'noSeat');
}

/** Wakes a team's members on all servers. If that fails, they receive the change when their polls time out. */
export const announceTeamChange = ({ database }: ClassStore, team: string): Promise<void> =>
  database.publish(`team ${team}`).catch(() => {});
