import WebSocket from 'ws';
import {
  Desk,
  DeskLine,
  type DeskMemory,
  type Down,
  type LineHost,
  type Seat,
  type WhyOver,
} from '#classroom';
import { ms } from '#kernel';
import type { CompiledLevel } from '#levels';
import { createSession, fullLog, type RecordedRun, runScript, type Session } from '#session';
import { play, type Solution } from './solution.ts';
import type { Trainer } from './trainer.ts';

export interface StoredSeat extends RecordedRun {
  readonly seat: Seat;
  readonly level: CompiledLevel;
}

/** Statistics for one desk's connection. */
export interface Traffic {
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
  readonly traffic: Traffic = { lost: 0, delays: [], outages: [] };
  over: WhyOver | null = null;
  private readonly line: DeskLine;
  private acknowledged = { attempt: 1, seq: 0 };
  private cutAt: number | null = null;

  private constructor(url: string, token: string, seat: Seat, session: Session, memory: DeskMemory) {
    this.seat = seat;
    this.desk = new Desk(
      session,
      memory,
      (orders) => {
        for (const { given } of orders) this.traffic.delays.push(Date.now() - given);
      },
      Date.now,
    );
    this.line = new DeskLine(this.desk, token, this.host(url), {
      onState: () => {},
      onOver: (why) => {
        this.over = why;
      },
    });
  }

  static async sitDown(trainer: Trainer, url: string, pin: string, name: string): Promise<DeskClient> {
    const { token } = await trainer.ask<{ token: string }>('POST', 'join', { pin, name });
    return DeskClient.open(url, token);
  }

  /** Opens a seat. The run starts from the beginning unless `resume` provides a session. */
  static async open(
    url: string,
    token: string,
    memory: DeskMemory = { orders: [], have: 0, restarts: 0 },
    resume?: (stored: StoredSeat) => Promise<Session>,
  ): Promise<DeskClient> {
    const response = await fetch(`${url}/class/seat`, { headers: { authorization: `Bearer ${token}` } });
    const stored = (await response.json()) as StoredSeat;
    const session =
      (await resume?.(stored)) ?? createSession({ level: stored.level, seed: stored.seat.seed });
    return new DeskClient(url, token, stored.seat, session, memory);
  }

  /** Advances simulated time and then issues a harmless command. */
  work(passedMs: number): void {
    const { session, timed } = this.desk;
    timed.advanceTo(ms(session.frame().world.now + passedMs));
    session.submit({ type: session.log().length % 2 === 0 ? 'pauseNode' : 'resumeNode', node: 'NODE2' });
    this.line.tell();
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
    this.line.tell();
  }

  play(solution: Solution): void {
    play(this.desk.session, solution, this.desk.timed);
    this.line.tell();
  }

  /** Whether the server has acknowledged every log entry. */
  isAllKept(): boolean {
    return this.acknowledged.seq === fullLog(this.desk.session).length;
  }

  close(): void {
    this.line.close();
  }

  private host(url: string): LineHost {
    return {
      open: ({ opened, heard, closed }) => {
        const socket = new WebSocket(`${url.replace('http', 'ws')}/class/line`);
        socket.on('open', opened);
        socket.on('message', (data) => {
          this.note(JSON.parse(String(data)) as Down);
          heard(String(data));
        });
        socket.on('close', () => {
          this.cutAt ??= Date.now();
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
      later: (callback, wait) => {
        const timer = setTimeout(callback, wait);
        return () => clearTimeout(timer);
      },
      random: Math.random,
    };
  }

  private note(message: Down): void {
    if (message.t === 'welcome') {
      this.traffic.lost += Math.max(0, this.acknowledged.seq - message.kept.seq);
      if (this.cutAt !== null) this.traffic.outages.push(Date.now() - this.cutAt);
      this.cutAt = null;
    }
    if (message.t === 'kept') this.acknowledged = message;
  }
}
