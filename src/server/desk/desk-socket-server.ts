import type { FastifyBaseLogger } from 'fastify';
import type { WebSocket } from 'ws';
import {
  clientMessageSchema,
  type InstructorCommand,
  type LogAck,
  type LogUploadMessage,
  MAX_CLIENT_MESSAGE_LENGTH,
  parseSeatToken,
  type ReportedDeskState,
  type ServerMessage,
} from '#classroom';
import { simVersion } from '#domain';
import { isSignedIn } from '../admission/seat-sessions.ts';
import { isLabSeat, type Lab, type SeatIn } from '../classes/class-kinds.ts';
import { toOwnCommand } from '../lab/command-recipients.ts';
import { hashToken, newId } from '../secrets.ts';
import type { ServerServices } from '../services.ts';
import { batchCalls } from '../store/batch-calls.ts';
import { selectCheckpoints } from '../store/checkpoints.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { LogChunk } from '../store/log-chunks.ts';
import { findRejectedChunks } from '../team/admit-chunks.ts';
import { isTeamLab } from '../team/team-seats.ts';
import { announceTeamChange } from '../team/team-service.ts';
import { nextDeskState } from './desk-state.ts';

/** Log chunks that arrive within this interval are written in one transaction. */
const BATCH_MS = 15;
/** A connection that is silent for this long is closed. The desk reconnects if it has not already done so. */
const IDLE_TIMEOUT_MS = 30_000;

interface Client {
  readonly socket: WebSocket;
  /** The connection ID. It is published so that other servers drop older connections to the same seat. */
  readonly id: string;
  seat: SeatIn<Lab> | null;
  /** The hash of the token with which a team's host connected. Null for any other desk. */
  hostToken: string | null;
  /** The number of the last instructor command that was sent. */
  sent: number;
  kept: LogAck;
  heard: number;
  acted: number;
  /** The state that was last queued for storage. */
  state: ReportedDeskState | null;
}

/**
 * Manages the desks' WebSockets, sending instructor commands and receiving logs. Log entries are acknowledged
 * only after they are committed.
 */
export class DeskSocketServer {
  private readonly store: ClassStore;
  private readonly getDelay: () => number;
  private readonly clients = new Map<string, Client>();
  private readonly findDesks = batchCalls((tokens: readonly string[]) => this.store.desksByToken(tokens));
  private waiting: { readonly line: Client; readonly piece: LogChunk }[] = [];
  private writing: Promise<void> | null = null;
  private readonly heartbeatTimer: ReturnType<typeof setInterval>;
  private readonly log: FastifyBaseLogger;
  private readonly onAttemptEnded: (seat: SeatIn<Lab>, state: ReportedDeskState) => void;

  constructor(
    { store, getDelay }: Pick<ServerServices, 'store' | 'getDelay'>,
    log: FastifyBaseLogger,
    onAttemptEnded: (seat: SeatIn<Lab>, state: ReportedDeskState) => void,
  ) {
    this.store = store;
    this.getDelay = getDelay;
    this.log = log;
    this.onAttemptEnded = onAttemptEnded;
    store.database.subscribe((notification) => {
      const [topic, subject = '', detail] = notification.split(' ');
      if (topic === 'orders') this.deliverCommands(subject);
      // Notifications were missed. Reconnecting revalidates each seat and fetches its pending commands.
      if (topic === 'reconnected') this.disconnectAll();
      if (topic === 'reconnect') this.clients.get(subject)?.socket.terminate();
      if (topic === 'line') this.dropSuperseded(subject, detail ?? '');
    });
    this.heartbeatTimer = setInterval(() => this.checkHeartbeats(), IDLE_TIMEOUT_MS / 3);
  }

  /** Registers a newly opened socket. */
  add(socket: WebSocket): void {
    const client: Client = {
      socket,
      id: newId(),
      seat: null,
      hostToken: null,
      sent: 0,
      kept: { attempt: 1, seq: 0 },
      heard: Date.now(),
      acted: Date.now() - this.getDelay(),
      state: null,
    };
    // Handle messages in order, so that `hello` identifies the seat before its log is processed.
    let last = Promise.resolve();
    socket.on('message', (data) => {
      client.heard = Date.now();
      // The message can have to wait for an earlier one, so its arrival time is taken now.
      const arrivedAt = client.heard - this.getDelay();
      last = last
        .then(() => this.handleMessage(client, String(data), arrivedAt))
        .catch((error: unknown) => {
          this.log.warn({ err: error }, 'A trainee could not be connected and will retry');
          socket.close(1011);
        });
    });
    socket.on('pong', () => {
      client.heard = Date.now();
    });
    socket.on('close', () => {
      if (client.seat !== null && this.clients.get(client.seat.id) === client)
        this.clients.delete(client.seat.id);
    });
    socket.on('error', () => socket.terminate());
  }

  /** Disconnects the desks and waits until everything received has been written. */
  async close(): Promise<void> {
    clearInterval(this.heartbeatTimer);
    this.disconnectAll();
    while (this.writing !== null) await this.writing;
  }

  private disconnectAll(): void {
    for (const { socket } of this.clients.values()) socket.terminate();
  }

  private async handleMessage(client: Client, data: string, arrivedAt: number): Promise<void> {
    const message =
      data.length > MAX_CLIENT_MESSAGE_LENGTH ? null : clientMessageSchema.safeParse(tryParseJson(data));
    if (message === null || !message.success) {
      client.socket.close(1008, 'malformed');
      return;
    }
    if (message.data.t === 'hello') await this.handleHello(client, message.data);
    else if (client.seat === null) client.socket.close(1008, 'no hello');
    else if (client.socket.readyState === client.socket.OPEN)
      this.handleLog(client, client.seat, message.data, arrivedAt);
  }

  private async handleHello(
    client: Client,
    hello: { readonly token: string; readonly have: number; readonly simVersion: number },
  ) {
    const { key, session } = parseSeatToken(hello.token);
    const token = hashToken(key);
    const { seat = null, state = null } = (await this.findDesks(token)).get(token) ?? {};
    if (!isLabSeat(seat) || !(await isSignedIn(this.store.db, seat, session)))
      return send(client, { t: 'over', why: 'unknown' });
    if (hello.simVersion !== simVersion) return send(client, { t: 'over', why: 'reload' });
    client.seat = seat;
    client.hostToken = isTeamLab(seat.class) ? token : null;
    client.sent = hello.have;
    const { attempt = 1, seq = 0 } = state ?? {};
    client.kept = { attempt, seq };
    client.state = state;
    if (client.socket.readyState !== client.socket.OPEN) return;
    // The seat may have an older connection to this server or to another one.
    this.dropSuperseded(seat.id, client.id);
    this.clients.set(seat.id, client);
    await this.store.database.publish(`line ${seat.id} ${client.id}`);
    send(client, { t: 'welcome', kept: client.kept, clock: Date.now() });
    this.sendNewer(client, seat, await this.store.commandsAfter(seat.classId, client.sent));
  }

  private handleLog(
    client: Client,
    seat: SeatIn<Lab>,
    { t: _, from, entries, ...state }: LogUploadMessage,
    heard: number,
  ): void {
    const isNewAttempt = state.attempt > client.kept.attempt;
    const before = isNewAttempt ? { attempt: state.attempt, seq: 0 } : client.kept;
    const isGap = from > before.seq + 1 || state.attempt < before.attempt;
    const isContiguous = entries.every(({ seq }, index) => seq === from + index);
    if (isGap || !isContiguous) {
      send(client, { t: 'kept', ...client.kept });
      return;
    }
    const newer = entries.slice(before.seq + 1 - from);
    const seq = before.seq + newer.length;
    client.kept = { attempt: state.attempt, seq };
    if (newer.some(({ actor }) => actor !== 'instructor')) client.acted = heard;
    const { acted, state: previous } = client;
    client.state = nextDeskState(previous, { simVersion, ...state, seq, heard, acted }, newer);
    const checkpoints = selectCheckpoints(previous, client.state);
    const { id, classId } = seat;
    const piece = { ...client.state, seat: id, classId, entries: newer, isNewAttempt, checkpoints };
    this.waiting.push({ line: client, piece });
    this.writing ??= this.write();
  }

  /** Stores the queued log chunks in one batch, then acknowledges them. A failure disconnects their desks. */
  private async write(): Promise<void> {
    await new Promise((done) => setTimeout(done, BATCH_MS));
    const batch = this.waiting;
    this.waiting = [];
    try {
      const chunks = batch.map(({ piece }) => piece);
      const fromTeams = batch.flatMap(({ line: { hostToken: token }, piece }) =>
        token === null ? [] : { piece, token },
      );
      const rejected = await this.store.addChunks(chunks, (db) => findRejectedChunks(db, fromTeams));
      for (const { line: client, piece } of batch)
        if (rejected.has(piece)) send(client, { t: 'over', why: 'unknown' });
        else this.acknowledge(client, piece);
    } catch (error) {
      const failed = new Set(batch.map(({ line: client }) => client));
      this.log.error(
        { err: error, trainees: failed.size },
        'Progress could not be saved; the browsers will resend it',
      );
      // Storing later chunks from these connections would leave a gap in the log.
      this.waiting = this.waiting.filter(({ line: client }) => !failed.has(client));
      for (const { socket } of failed) socket.close(1013, 'not kept');
    }
    this.writing = this.waiting.length > 0 ? this.write() : null;
  }

  private acknowledge(client: Client, piece: LogChunk): void {
    send(client, { t: 'kept', attempt: piece.attempt, seq: piece.seq });
    if (client.hostToken !== null) void announceTeamChange(this.store, piece.seat);
    if (client.seat !== null && (piece.isFinished || piece.isNewAttempt))
      this.onAttemptEnded(client.seat, piece);
  }

  private deliverCommands(classId: string): void {
    this.sendCommands(classId).catch((error: unknown) => {
      this.log.warn(
        { err: error, classId },
        'Instructor commands could not be read; the browsers will reconnect',
      );
      this.disconnectClass(classId);
    });
  }

  private async sendCommands(classId: string): Promise<void> {
    const clients = [...this.clients.values()].filter(({ seat }) => seat?.classId === classId);
    if (clients.length === 0) return;
    const orders = await this.store.commandsAfter(classId, Math.min(...clients.map(({ sent }) => sent)));
    const cache = new Map<number, string>();
    for (const client of clients)
      if (client.seat !== null) this.sendNewer(client, client.seat, orders, cache);
  }

  /** Disconnects a class's desks, which makes them reconnect and request any missing commands. */
  private disconnectClass(classId: string): void {
    for (const { seat, socket } of this.clients.values()) if (seat?.classId === classId) socket.terminate();
  }

  /**
   * Sends a desk the instructor commands for its seat that it has not received yet.
   *
   * @param cache serialized broadcast messages, keyed by the last command number that the recipient has
   */
  private sendNewer(
    client: Client,
    seat: SeatIn<Lab>,
    orders: readonly InstructorCommand[],
    cache = new Map<number, string>(),
  ): void {
    const newer = orders.filter(({ n }) => n > client.sent);
    const upTo = newer.at(-1)?.n;
    if (upTo === undefined) return;
    const write = () => {
      const own = newer.flatMap((order) => toOwnCommand(order, seat) ?? []);
      return serialize({ t: 'orders', after: client.sent, upTo, orders: own });
    };
    const isForAll = newer.every(({ to }) => to === 'all');
    const text = (isForAll ? cache.get(client.sent) : undefined) ?? write();
    if (isForAll) cache.set(client.sent, text);
    sendText(client, text);
    client.sent = upTo;
  }

  /** Drops the seat's connection unless it is the newest one. No further logs are accepted from it. */
  private dropSuperseded(seat: string, newest: string): void {
    const client = this.clients.get(seat);
    if (client === undefined || client.id === newest) return;
    this.clients.delete(seat);
    client.seat = null;
    send(client, {
      t: 'over',
      why: newest === 'removed' ? newest : newest === 'given' ? 'unknown' : 'elsewhere',
    });
  }

  private checkHeartbeats(): void {
    // After a stall, a socket that seems idle can have unread messages.
    const now = Date.now() - this.getDelay();
    for (const { socket, heard } of this.clients.values())
      if (now - heard > IDLE_TIMEOUT_MS) socket.terminate();
      else socket.ping();
    // Also poll for commands, because a server can fail between storing one and publishing its notification.
    const classIds = new Set([...this.clients.values()].flatMap(({ seat }) => seat?.classId ?? []));
    for (const classId of classIds) this.deliverCommands(classId);
  }
}

const serialize = (message: ServerMessage): string => JSON.stringify(message);

function sendText({ socket }: Client, text: string): void {
  if (socket.readyState === socket.OPEN) socket.send(text);
}

const send = (client: Client, message: ServerMessage): void => sendText(client, serialize(message));

function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
