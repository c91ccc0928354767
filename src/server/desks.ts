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

/** Pieces that arrive within this time go to the disk together. */
const GATHER_MS = 15;
/** A line that has been silent for this long is dead: the desk has a newer one or will call again. */
const SILENT_MS = 30_000;

/** An open line to a desk. */
interface Line {
  readonly socket: WebSocket;
  /** Told to the other processes, so that an older line to the same seat gives way. */
  readonly id: string;
  seat: Seat | null;
  /** Newest order that was sent. */
  sent: number;
  kept: Kept;
  heard: number;
  acted: number;
}

/** The open lines to the desks: orders go out, logs come in. What is told to a desk as kept is on the disk. */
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
      // Notifications were missed. Reconnecting revalidates each seat and fetches its outstanding orders.
      if (topic === 'reconnected') this.disconnectAll();
      if (topic === 'line') this.giveWay(subject, detail ?? '');
    });
    this.pulse = setInterval(() => this.checkPulse(), SILENT_MS / 3);
  }

  /** Takes over a socket that has just been opened. */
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
    // One after the other: a log must not overtake the greeting that says whose it is.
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
    // An older line may be here, or end at another process.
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
      this.log.warn({ err: error, classId }, 'Orders could not be read; the browsers will reconnect');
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

  /** The desks of a class call again, and ask for the orders that could not be read. */
  private hangUp(classId: string): void {
    for (const { seat, socket } of this.lines.values()) if (seat?.classId === classId) socket.terminate();
  }

  /** @param written what has been written out for everybody who had as many orders before */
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
      // Nobody learns for whom else an order is.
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

  /** The newest line to a seat wins; nothing more is taken from an older one. */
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
    // A server can fail between storing an order and announcing it.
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
