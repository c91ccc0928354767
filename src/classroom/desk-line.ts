import type { Desk } from './desk.ts';
import type { Down, Kept, LineState, WhyOver } from './messages.ts';

/** An open socket. Message delivery is not guaranteed. */
export interface Wire {
  send(text: string): void;
  close(): void;
}

/** The network, clock and timer functions that a connection depends on. */
export interface LineHost {
  /** Connects to the server. */
  open(on: { opened(): void; heard(text: string): void; closed(): void }): Wire;
  /** Returns the wall-clock time in ms. */
  now(): number;
  /** Schedules a callback and returns a function that cancels it. */
  later(callback: () => void, ms: number): () => void;
  /** Returns a random number between 0 and 1. */
  random(): number;
}

export interface LineEvents {
  onState(state: LineState): void;
  onOver(why: WhyOver): void;
}

/**
 * The initial and maximum reconnect delays. Jitter is added so that a class does not reconnect all at once.
 */
const CALL_AGAIN_MS = { first: 200, longest: 5000 };
/** Less than 2, because doubling would make the last delay as long as the outage itself. */
const LONGER = 1.5;
/** The socket is closed if a message is not acknowledged within this time. */
const PATIENCE_MS = 10_000;
/** How often a desk sends its state while simulated time is advancing. */
const TELL_EVERY_MS = 1000;
/** How often an idle desk resends its state, so that the instructor sees it as online. */
const STILL_HERE_MS = 10_000;

/**
 * A desk's connection to the class server. It never blocks the game: unacknowledged log entries are resent
 * from the position that the server reports.
 */
export class DeskLine {
  private readonly desk: Desk;
  private readonly token: string;
  private readonly host: LineHost;
  private readonly events: LineEvents;
  private wire: Wire | null = null;
  private waitMs = CALL_AGAIN_MS.first;
  /** The log position that the server has stored, or null until the server reports it. */
  private kept: Kept | null = null;
  /** When the unacknowledged message was sent, or null if there is none. */
  private askedAt: number | null = null;
  private told = { text: '', at: 0 };
  private shown: LineState = { isUp: false, waitsSince: null };
  private isClosed = false;
  private stopWaiting = () => {};
  private stopTicking = () => {};

  constructor(desk: Desk, token: string, host: LineHost, events: LineEvents) {
    this.desk = desk;
    this.token = token;
    this.host = host;
    this.events = events;
    this.call();
    this.tick();
  }

  /** Sends pending changes without waiting for the next interval. */
  tell(): void {
    if (this.askedAt !== null) return;
    const news = this.desk.news(this.kept ?? { attempt: 0, seq: 0 });
    const hasDeeds = news.entries.length > 0;
    this.show({ waitsSince: hasDeeds ? (this.shown.waitsSince ?? this.host.now()) : null });
    if (this.kept === null) return;
    const text = JSON.stringify(news);
    const now = this.host.now();
    if (text === this.told.text && now - this.told.at < STILL_HERE_MS) return;
    this.told = { text, at: now };
    this.askedAt = now;
    this.wire?.send(text);
  }

  close(): void {
    this.isClosed = true;
    this.stopWaiting();
    this.stopTicking();
    this.wire?.close();
  }

  private tick(): void {
    if (this.askedAt !== null && this.host.now() - this.askedAt > PATIENCE_MS) this.wire?.close();
    else this.tell();
    this.stopTicking = this.host.later(() => this.tick(), TELL_EVERY_MS);
  }

  private call(): void {
    this.wire = this.host.open({
      opened: () => this.wire?.send(JSON.stringify(this.desk.hello(this.token))),
      heard: (text) => this.hear(JSON.parse(text) as Down),
      closed: () => this.hangUp(),
    });
  }

  private hangUp(): void {
    this.kept = null;
    this.askedAt = null;
    this.told = { text: '', at: 0 };
    this.show({ isUp: false });
    if (this.isClosed) return;
    this.stopWaiting = this.host.later(() => this.call(), this.waitMs * (0.5 + this.host.random()));
    this.waitMs = Math.min(this.waitMs * LONGER, CALL_AGAIN_MS.longest);
  }

  private hear(message: Down): void {
    switch (message.t) {
      case 'welcome':
        this.waitMs = CALL_AGAIN_MS.first;
        this.kept = message.kept;
        this.desk.setClock(message.clock - this.host.now());
        this.show({ isUp: true });
        this.tell();
        return;
      case 'kept':
        this.kept = { attempt: message.attempt, seq: message.seq };
        this.askedAt = null;
        this.desk.acknowledge(this.kept);
        // Send any entries that were added in the meantime, or the next chunk of a long log.
        if (this.desk.hasDeedsAfter(this.kept)) this.tell();
        else this.show({ waitsSince: null });
        return;
      case 'orders':
        // If earlier commands are missing, reconnect to fetch them.
        if (!this.desk.take(message)) this.wire?.close();
        else this.tell();
        return;
      case 'over':
        this.close();
        this.events.onOver(message.why);
    }
  }

  private show(change: Partial<LineState>): void {
    const next = { ...this.shown, ...change };
    if (next.isUp === this.shown.isUp && next.waitsSince === this.shown.waitsSince) return;
    this.shown = next;
    this.events.onState(next);
  }
}
