import type { FastifyBaseLogger } from 'fastify';
import type { WebSocket } from 'ws';
import {
  type Down,
  type Kept,
  LONGEST_MESSAGE,
  type LogMessage,
  type Order,
  type Seat,
  upSchema,
} from '#classroom';
import { simVersion } from '#domain';
import { hashOfToken, newId } from './secrets.ts';
import type { ClassStore, DeskState, Piece } from './store/class-store.ts';

/** Log chunks that arrive within this interval are written in one transaction. */
const GATHER_MS = 15;
/** A connection that is silent for this long is closed. The desk reconnects if it has not already done so. */
const SILENT_MS = 30_000;

interface Line {
  readonly socket: WebSocket;
  /** Published to the other servers, so that they drop any older connection to the same seat. */
  readonly id: string;
  seat: Seat | null;
  /** The number of the last instructor command that was sent. */
  sent: number;
  kept: Kept;
  heard: number;
  acted: number;
}

/**
 * Manages the desks' WebSockets, sending instructor commands and receiving logs. Log entries are acknowledged
 * only after they are committed.
 */
export class Desks {
  private readonly store: ClassStore;
  private readonly lines = new Map<string, Line>();
  private waiting: { readonly line: Line; readonly piece: Piece }[] = [];
  private writing: Promise<void> | null = null;
  private readonly pulse: ReturnType<typeof setInterval>;
  private readonly log: FastifyBaseLogger;
  private readonly onAttemptEnded: (seat: Seat, state: DeskState) => void;

  constructor(
    store: ClassStore,
    log: FastifyBaseLogger,
    onAttemptEnded: (seat: Seat, state: DeskState) => void,
  ) {
    this.store = store;
    this.log = log;
    this.onAttemptEnded = onAttemptEnded;
    store.database.onNews((news) => {
      const [topic, subject = '', detail] = news.split(' ');
      if (topic === 'orders') this.deliverOrders(subject);
      // Notifications were missed. Reconnecting revalidates each seat and fetches its pending commands.
      if (topic === 'reconnected') this.disconnectAll();
      if (topic === 'line') this.giveWay(subject, detail ?? '');
    });
    this.pulse = setInterval(() => this.checkPulse(), SILENT_MS / 3);
  }

  /** Registers a newly opened socket. */
  add(socket: WebSocket): void {
    const line: Line = {
      socket,
      id: newId(),
      seat: null,
      sent: 0,
      kept: { attempt: 1, seq: 0 },
      heard: Date.now(),
      acted: Date.now(),
    };
    // Handle messages in order, so that `hello` identifies the seat before its log is processed.
    let last = Promise.resolve();
    socket.on('message', (data) => {
      line.heard = Date.now();
      last = last
        .then(() => this.hear(line, String(data)))
        .catch((error: unknown) => {
          this.log.warn({ err: error }, 'A trainee could not be connected and will retry');
          socket.close(1011);
        });
    });
    socket.on('pong', () => {
      line.heard = Date.now();
    });
    socket.on('close', () => {
      if (line.seat !== null && this.lines.get(line.seat.id) === line) this.lines.delete(line.seat.id);
    });
    socket.on('error', () => socket.terminate());
  }

  /** Disconnects the desks and waits until everything received has been written. */
  async close(): Promise<void> {
    clearInterval(this.pulse);
    this.disconnectAll();
    while (this.writing !== null) await this.writing;
  }

  private disconnectAll(): void {
    for (const { socket } of this.lines.values()) socket.terminate();
  }

  private async hear(line: Line, data: string): Promise<void> {
    const message = data.length > LONGEST_MESSAGE ? null : upSchema.safeParse(jsonOf(data));
    if (message === null || !message.success) {
      line.socket.close(1008, 'malformed');
      return;
    }
    if (message.data.t === 'hello') await this.greet(line, message.data);
    else if (line.seat === null) line.socket.close(1008, 'no hello');
    else if (line.socket.readyState === line.socket.OPEN)
      this.take(line, line.seat, message.data as unknown as LogMessage);
  }

  private async greet(
    line: Line,
    hello: { readonly token: string; readonly have: number; readonly simVersion: number },
  ) {
    const seat = await this.store.seatBy('token', hashOfToken(hello.token));
    if (seat === null) return send(line, { t: 'over', why: 'unknown' });
    if (hello.simVersion !== simVersion) return send(line, { t: 'over', why: 'reload' });
    line.seat = seat;
    line.sent = hello.have;
    line.kept = await this.store.kept(seat.id);
    if (line.socket.readyState !== line.socket.OPEN) return;
    // The seat may have an older connection to this server or to another one.
    this.giveWay(seat.id, line.id);
    this.lines.set(seat.id, line);
    await this.store.database.tell(`line ${seat.id} ${line.id}`);
    send(line, { t: 'welcome', kept: line.kept, clock: Date.now() });
    this.sendNewer(line, seat, await this.store.ordersAfter(seat.classId, line.sent));
  }

  private take(line: Line, seat: Seat, { t: _, from, entries, ...state }: LogMessage): void {
    const isAnew = state.attempt > line.kept.attempt;
    const before = isAnew ? { attempt: state.attempt, seq: 0 } : line.kept;
    const isGap = from > before.seq + 1 || state.attempt < before.attempt;
    const isWhole = entries.every(({ seq }, index) => seq === from + index);
    if (isGap || !isWhole) {
      send(line, { t: 'kept', ...line.kept });
      return;
    }
    const newer = entries.slice(before.seq + 1 - from);
    const seq = before.seq + newer.length;
    line.kept = { attempt: state.attempt, seq };
    if (newer.some(({ actor }) => actor !== 'instructor')) line.acted = line.heard;
    const { heard, acted } = line;
    const piece = {
      simVersion,
      ...state,
      seat: seat.id,
      classId: seat.classId,
      entries: newer,
      seq,
      heard,
      acted,
      isAnew,
    };
    this.waiting.push({ line, piece });
    this.writing ??= this.write();
  }

  /** Acknowledges only what has been written. */
  private async write(): Promise<void> {
    await new Promise((done) => setTimeout(done, GATHER_MS));
    const gathered = this.waiting;
    this.waiting = [];
    try {
      await this.store.addPieces(gathered.map(({ piece }) => piece));
      for (const { line, piece } of gathered) {
        send(line, { t: 'kept', attempt: piece.attempt, seq: piece.seq });
        if (line.seat !== null && (piece.isFinished || piece.isAnew)) this.onAttemptEnded(line.seat, piece);
      }
    } catch (error) {
      const failed = new Set(gathered.map(({ line }) => line));
      this.log.error(
        { err: error, trainees: failed.size },
        'Progress could not be saved; the browsers will resend it',
      );
      // Storing later chunks from these connections would leave a gap in the log.
      this.waiting = this.waiting.filter(({ line }) => !failed.has(line));
      for (const { socket } of failed) socket.close(1013, 'not kept');
    }
    this.writing = this.waiting.length > 0 ? this.write() : null;
  }

  private deliverOrders(classId: string): void {
    this.sendOrders(classId).catch((error: unknown) => {
      this.log.warn(
        { err: error, classId },
        'Instructor commands could not be read; the browsers will reconnect',
      );
      this.hangUp(classId);
    });
  }

  private async sendOrders(classId: string): Promise<void> {
    const lines = [...this.lines.values()].filter(({ seat }) => seat?.classId === classId);
    if (lines.length === 0) return;
    const orders = await this.store.ordersAfter(classId, Math.min(...lines.map(({ sent }) => sent)));
    const written = new Map<number, string>();
    for (const line of lines) if (line.seat !== null) this.sendNewer(line, line.seat, orders, written);
  }

  /** Disconnects a class's desks, which makes them reconnect and request any missing commands. */
  private hangUp(classId: string): void {
    for (const { seat, socket } of this.lines.values()) if (seat?.classId === classId) socket.terminate();
  }

  /** @param cache serialized broadcast messages, keyed by the last command number that the recipient has */
  private sendNewer(
    line: Line,
    { id }: Seat,
    orders: readonly Order[],
    written = new Map<number, string>(),
  ): void {
    const newer = orders.filter(({ n }) => n > line.sent);
    const upTo = newer.at(-1)?.n;
    if (upTo === undefined) return;
    const write = () => {
      // Do not reveal a command's other recipients.
      const own = newer.flatMap((order) =>
        order.to === 'all' ? [order] : order.to.includes(id) ? [{ ...order, to: [id] }] : [],
      );
      return textOf({ t: 'orders', after: line.sent, upTo, orders: own });
    };
    const isForAll = newer.every(({ to }) => to === 'all');
    const text = (isForAll ? written.get(line.sent) : undefined) ?? write();
    if (isForAll) written.set(line.sent, text);
    sendText(line, text);
    line.sent = upTo;
  }

  /** Drops the seat's connection unless it is the newest one. No further logs are accepted from it. */
  private giveWay(seat: string, newest: string): void {
    const line = this.lines.get(seat);
    if (line === undefined || line.id === newest) return;
    this.lines.delete(seat);
    line.seat = null;
    send(line, {
      t: 'over',
      why: newest === 'removed' ? newest : newest === 'given' ? 'unknown' : 'elsewhere',
    });
  }

  private checkPulse(): void {
    for (const { socket, heard } of this.lines.values())
      if (Date.now() - heard > SILENT_MS) socket.terminate();
      else socket.ping();
    // A server can fail between storing a command and publishing the notification.
    const classIds = new Set([...this.lines.values()].flatMap(({ seat }) => seat?.classId ?? []));
    for (const classId of classIds) this.deliverOrders(classId);
  }
}

const textOf = (message: Down): string => JSON.stringify(message);

function sendText({ socket }: Line, text: string): void {
  if (socket.readyState === socket.OPEN) socket.send(text);
}

const send = (line: Line, message: Down): void => sendText(line, textOf(message));

function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
