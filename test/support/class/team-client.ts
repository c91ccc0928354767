import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  type DisconnectReason,
  getCommandRole,
  getRunSeed,
  type LogAck,
  type Round,
  TeamConnection,
  type TeamEvent,
  TeamRun,
  type TeamTransport,
  type TeamUpdate,
  type TeamVisit,
} from '#classroom';
import { type Command, type CommandResult, simVersion } from '#domain';
import { err, ms, ok } from '#kernel';
import { replayRun } from '#released';
import type { Session } from '#session';
import { whenApplied } from '../../../src/app/game/when-applied.ts';
import { DeskClient, type StoredSeat } from './desk-client.ts';
import { InstructorClient } from './instructor-client.ts';
import type { Solution } from './solution.ts';

type VisitResponse = StoredSeat & Round & { readonly visit: TeamVisit; readonly kept: LogAck };

async function post<T>(url: string, token: string, path: string, body: object) {
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
  try {
    const response = await fetch(`${url}/class/${path}`, {
      method: 'POST',
      headers,
      body: JSON.stringify(body),
    });
    const data = (await response.json()) as T & { code: string };
    return response.ok ? ok(data) : err(data);
  } catch {
    return err({ code: 'noServer' });
  }
}

const createTransport = (url: string, token: string): TeamTransport => ({
  waitForUpdate: (body) => post<TeamUpdate>(url, token, 'team/updates', body),
  addEvent: (body) => post(url, token, 'team/events', body),
  wait: (delayMs) => sleep(delayMs),
  newId: randomUUID,
});

/** One visit of a headless team member. It uses the same run and connection classes as the browser. */
export class TeamClient {
  readonly session: Session;
  readonly visit: TeamVisit;
  readonly run: TeamRun;
  readonly connection: TeamConnection;
  /** The team's desk, if this member is the host. */
  readonly host: DeskClient | null;
  readonly events: TeamEvent[] = [];
  /** Why the visit has ended. After `outdated`, a browser begins another one. */
  ended: DisconnectReason | 'outdated' | null = null;

  private constructor(
    transport: TeamTransport,
    { visit, kept }: VisitResponse,
    session: Session,
    host: DeskClient | null,
  ) {
    this.session = session;
    this.visit = visit;
    this.host = host;
    this.connection = new TeamConnection(transport, visit, kept.attempt);
    this.run = new TeamRun(session, kept.attempt, visit, (action) => this.connection.send(action));
    const onEnded = (why: TeamClient['ended']) => {
      this.ended = why;
      this.close();
    };
    const onUpdate = (update: TeamUpdate) => {
      this.events.push(...update.events);
      host?.desk.noteTeamEvents(update.events);
      if (!this.run.receive(update)) onEnded('outdated');
      else if (update.events.length > 0) host?.sync();
    };
    onUpdate(visit.update);
    void this.connection.listen({ onUpdate, onEnded, onMoved: () => onEnded('outdated'), onOffline() {} });
  }

  /** @param token the token of the member's own seat in the lab */
  static async open(url: string, token: string): Promise<TeamClient> {
    const response = await new InstructorClient(url)
      .setToken(token)
      .request<VisitResponse>('POST', 'team/visits', { simVersion });
    const { level, seat, visit, kept } = response;
    const replayed = await replayRun(level, getRunSeed(seat.seed, seat.settings, response), response);
    if (!replayed.ok) throw new Error('The stored log is invalid');
    const session = replayed.value;
    const memory = { orders: [], have: 0, restarts: kept.attempt - 1 };
    const host =
      visit.deskToken === null
        ? null
        : await DeskClient.open(url, visit.deskToken, memory, async () => session);
    return new TeamClient(createTransport(url, token), response, session, host);
  }

  /** Resolves when the command has taken effect in this member's copy of the run. */
  submit(command: Command): Promise<CommandResult> {
    const result = this.run.submit(command);
    this.host?.sync();
    return new Promise((done) => whenApplied(result, done));
  }

  /** Resolves when this member's copy has reached the same point as another one. */
  catchUpWith({ session: other }: TeamClient): Promise<void> {
    const { session } = this;
    return new Promise((done) => {
      const check = () => {
        if (session.frame().world.now < other.frame().world.now || session.log().length < other.log().length)
          return;
        unsubscribe();
        done();
      };
      const unsubscribe = session.subscribe(check);
      check();
    });
  }

  close(): void {
    this.connection.close();
    this.host?.close();
  }
}

/** Advances the host's clock, and waits until every member has followed. */
async function advanceTeam(team: readonly TeamClient[], at: number): Promise<void> {
  const operator = team.find(({ host }) => host !== null);
  if (operator?.host == null) throw new Error('The team has no host');
  operator.host.desk.timed.advanceTo(ms(at));
  operator.host.sync();
  await Promise.all(team.map((member) => member.catchUpWith(operator)));
}

/** Has a command submitted by the member who performs its role, and waits until it has reached the others. */
export async function submitInRole(team: readonly TeamClient[], command: Command): Promise<void> {
  const sender = team.find(({ run }) => run.roles().includes(getCommandRole(command.type)));
  if (sender === undefined) throw new Error(`Nobody can submit ${command.type}`);
  await sender.submit(command);
  await Promise.all(team.map((member) => member.catchUpWith(sender)));
}

export async function playAsTeam(team: readonly TeamClient[], { entries, endMs }: Solution): Promise<void> {
  for (const { at, command } of entries) {
    await advanceTeam(team, at);
    await submitInRole(team, command);
  }
  await advanceTeam(team, endMs);
}
