import WebSocket from 'ws';
import {
  Desk,
  DeskConnection,
  type DisconnectReason,
  getRunSeed,
  type SavedDeskState,
  type Seat,
  type ServerMessage,
  type SocketHost,
} from '#classroom';
import { ms } from '#kernel';
import type { CompiledLevel } from '#levels';
import { createSession, fullLog, type RecordedRun, runScript, type Session } from '#session';
import { InstructorClient } from './instructor-client.ts';
import { play, type Solution } from './solution.ts';

export interface StoredSeat extends RecordedRun {
  readonly seat: Seat;
  readonly level: CompiledLevel;
}

/** Statistics for one desk's connection. */
export interface ConnectionStats {
  /** The number of log entries that the server acknowledged and later lost. */
  lost: number;
  /** The delivery latency of each instructor command, in ms. */
  readonly delays: number[];
  /** The duration of each disconnection, in ms. */
  readonly outages: number[];
}

/** A headless trainee client that uses the same desk and connection classes as the browser. */
export class DeskClient {
  readonly seat: Seat;
  readonly desk: Desk;
  readonly traffic: ConnectionStats = { lost: 0, delays: [], outages: [] };
  over: DisconnectReason | null = null;
  private readonly connection: DeskConnection;
  private acknowledged = { attempt: 1, seq: 0 };
  private disconnectedAt: number | null = null;

  private constructor(url: string, token: string, seat: Seat, session: Session, memory: SavedDeskState) {
    this.seat = seat;
    this.desk = new Desk(
      session,
      memory,
      (orders) => {
        for (const { given } of orders) this.traffic.delays.push(Date.now() - given);
      },
      Date.now,
    );
    this.connection = new DeskConnection(this.desk, token, this.createSocketHost(url), {
      onState: () => {},
      onEnded: (why) => {
        this.over = why;
      },
    });
  }

  static async join(
    instructor: InstructorClient,
    url: string,
    pin: string,
    name: string,
  ): Promise<DeskClient> {
    const { token } = await instructor.request<{ token: string }>('POST', 'join', { pin, name });
    return DeskClient.open(url, token);
  }

  /** Opens a seat. The run starts from the beginning unless `resume` provides a session. */
  static async open(
    url: string,
    token: string,
    memory: SavedDeskState = { orders: [], have: 0, restarts: 0 },
    resume?: (stored: StoredSeat) => Promise<Session>,
  ): Promise<DeskClient> {
    const stored = await new InstructorClient(url).setToken(token).request<StoredSeat>('GET', 'seat');
    const session =
      (await resume?.(stored)) ??
      createSession({ level: stored.level, seed: getRunSeed(stored.seat.seed, stored.seat.settings) });
    return new DeskClient(url, token, stored.seat, session, memory);
  }

  /** Advances simulated time and then issues a harmless command. */
  simulateActivity(elapsedMs: number): void {
    const { session, timed } = this.desk;
    timed.advanceTo(ms(session.frame().world.now + elapsedMs));
    session.submit({ type: session.log().length % 2 === 0 ? 'pauseNode' : 'resumeNode', node: 'NODE2' });
    this.connection.sync();
  }

  /** Plays the reference solution until `untilMs`, or to the end by default. */
  playSolution(untilMs: number = Number.MAX_SAFE_INTEGER): void {
    const { session, timed } = this.desk;
    const { level, seed } = session;
    const other = createSession({ level, seed });
    runScript(other, level.reference, Math.min(untilMs, level.horizonMs));
    for (const { at, command } of other.log().slice(session.log().length)) {
      timed.advanceTo(at);
      session.submit(command);
    }
    timed.advanceTo(other.frame().world.now);
    this.connection.sync();
  }

  play(solution: Solution): void {
    play(this.desk.session, solution, this.desk.timed);
    this.connection.sync();
  }

  sync(): void {
    this.connection.sync();
  }

  /** Whether the server has acknowledged every log entry. */
  isFullyAcknowledged(): boolean {
    return this.acknowledged.seq === fullLog(this.desk.session).length;
  }

  close(): void {
    this.connection.close();
  }

  private createSocketHost(url: string): SocketHost {
    return {
      open: ({ opened, heard, closed }) => {
        const socket = new WebSocket(`${url.replace('http', 'ws')}/class/line`);
        socket.on('open', opened);
        socket.on('message', (data) => {
          this.recordStats(JSON.parse(String(data)) as ServerMessage);
          heard(String(data));
        });
        socket.on('close', () => {
          this.disconnectedAt ??= Date.now();
          closed();
        });
        socket.on('error', () => {});
        return {
          send: (text) => {
            if (socket.readyState === WebSocket.OPEN) socket.send(text);
          },
          close: () => socket.terminate(),
        };
      },
      now: Date.now,
      random: Math.random,
    };
  }

  private recordStats(message: ServerMessage): void {
    if (message.t === 'welcome') {
      this.traffic.lost += Math.max(0, this.acknowledged.seq - message.kept.seq);
      if (this.disconnectedAt !== null) this.traffic.outages.push(Date.now() - this.disconnectedAt);
      this.disconnectedAt = null;
    }
    if (message.t === 'kept') this.acknowledged = message;
  }
}
