import type { Desk } from './desk.ts';
import type { DeskSyncState, DisconnectReason, LogAck, ServerMessage } from './messages.ts';

/** An open socket. Message delivery is not guaranteed. */
export interface Socket {
  send(text: string): void;
  close(): void;
}

/** The network, clock and timer functions that a connection depends on. */
export interface SocketHost {
  /** Connects to the server. */
  open(on: { opened(): void; heard(text: string): void; closed(): void }): Socket;
  /** Returns the wall-clock time in ms. */
  now(): number;
  /** Schedules a callback and returns a function that cancels it. */
  schedule(callback: () => void, ms: number): () => void;
  /** Returns a random number between 0 and 1. */
  random(): number;
}

export interface ConnectionCallbacks {
  onState(state: DeskSyncState): void;
  onEnded(why: DisconnectReason): void;
}

/**
 * The initial and maximum reconnect delays. Jitter is added so that a class does not reconnect all at once.
 */
const RECONNECT_MS = { first: 200, longest: 5000 };
/** Multiplies each reconnect delay. Doubling would make the last delay as long as the outage itself. */
const BACKOFF_FACTOR = 1.5;
/** The socket is closed if a message is not acknowledged within this time. */
const TIMEOUT_MS = 10_000;
/** How often a desk sends its state while simulated time is advancing. */
const SYNC_INTERVAL_MS = 1000;
/** How often an idle desk resends its state, so that the instructor sees it as online. */
const HEARTBEAT_MS = 10_000;

/**
 * A desk's connection to the class server. It never blocks the game: unacknowledged log entries are resent
 * from the position that the server reports.
 */
export class DeskConnection {
  private readonly desk: Desk;
  private readonly token: string;
  private readonly host: SocketHost;
  private readonly events: ConnectionCallbacks;
  private socket: Socket | null = null;
  private waitMs = RECONNECT_MS.first;
  /** The log position that the server has stored, or null until the server reports it. */
  private ack: LogAck | null = null;
  /** When the message that awaits acknowledgment was sent, or null if there is none. */
  private pendingSince: number | null = null;
  private lastSent = { text: '', at: 0 };
  private state: DeskSyncState = { isUp: false, waitsSince: null };
  private isClosed = false;
  private cancelReconnect = () => {};
  private stopTicking = () => {};

  constructor(desk: Desk, token: string, host: SocketHost, events: ConnectionCallbacks) {
    this.desk = desk;
    this.token = token;
    this.host = host;
    this.events = events;
    this.connect();
    this.tick();
  }

  /** Sends pending changes without waiting for the next interval. */
  sync(): void {
    if (this.pendingSince !== null) return;
    const update = this.desk.nextUpdate(this.ack ?? { attempt: 0, seq: 0 });
    const hasEntries = update.entries.length > 0;
    this.setState({ waitsSince: hasEntries ? (this.state.waitsSince ?? this.host.now()) : null });
    if (this.ack === null) return;
    const text = JSON.stringify(update);
    const now = this.host.now();
    if (text === this.lastSent.text && now - this.lastSent.at < HEARTBEAT_MS) return;
    this.lastSent = { text, at: now };
    this.pendingSince = now;
    this.socket?.send(text);
  }

  close(): void {
    this.isClosed = true;
    this.cancelReconnect();
    this.stopTicking();
    this.socket?.close();
  }

  private tick(): void {
    if (this.pendingSince !== null && this.host.now() - this.pendingSince > TIMEOUT_MS) this.socket?.close();
    else this.sync();
    this.stopTicking = this.host.schedule(() => this.tick(), SYNC_INTERVAL_MS);
  }

  private connect(): void {
    this.socket = this.host.open({
      opened: () => this.socket?.send(JSON.stringify(this.desk.hello(this.token))),
      heard: (text) => this.handleMessage(JSON.parse(text) as ServerMessage),
      closed: () => this.handleClose(),
    });
  }

  private handleClose(): void {
    this.ack = null;
    this.pendingSince = null;
    this.lastSent = { text: '', at: 0 };
    this.setState({ isUp: false });
    if (this.isClosed) return;
    this.cancelReconnect = this.host.schedule(() => this.connect(), this.waitMs * (0.5 + this.host.random()));
    this.waitMs = Math.min(this.waitMs * BACKOFF_FACTOR, RECONNECT_MS.longest);
  }

  private handleMessage(message: ServerMessage): void {
    switch (message.t) {
      case 'welcome':
        this.waitMs = RECONNECT_MS.first;
        this.ack = message.kept;
        this.desk.setClockOffset(message.clock - this.host.now());
        this.setState({ isUp: true });
        this.sync();
        return;
      case 'kept':
        this.ack = { attempt: message.attempt, seq: message.seq };
        this.pendingSince = null;
        this.desk.acknowledge(this.ack);
        // Send any entries that were added in the meantime, or the next chunk of a long log.
        if (this.desk.hasEntriesAfter(this.ack)) this.sync();
        else this.setState({ waitsSince: null });
        return;
      case 'orders':
        // If earlier commands are missing, reconnect to fetch them.
        if (!this.desk.receiveCommands(message)) this.socket?.close();
        else this.sync();
        return;
      case 'over':
        this.close();
        this.events.onEnded(message.why);
    }
  }

  private setState(change: Partial<DeskSyncState>): void {
    const next = { ...this.state, ...change };
    if (next.isUp === this.state.isUp && next.waitsSince === this.state.waitsSince) return;
    this.state = next;
    this.events.onState(next);
  }
}
