import {
  type Act,
  afterActs,
  type ExamScore,
  type HeldNow,
  type HeldResult,
  type HeldSeat,
  type ResultNews,
  type RoomRun,
  type Sitting,
} from '#exam';
import { err, ok, type Result } from '#kernel';
import type { CompiledLevel } from '#levels';
import { recordRun, type SaveFile } from '#session';
import { askServer, type Refused } from '../api/ask-server.ts';
import { flushRoom } from '../exam/open-room.ts';
import type { Services } from '../services/services.ts';
import { createStore, type Store } from '../store/external-store.ts';
import type { RunRecord } from '../store/runs.ts';
import type { Shared } from '../store/shared.ts';
import {
  forgetHeld,
  type HeldRecord,
  knowsHeld,
  readPaper,
  roomKey,
  type SentPaper,
  shareHeld,
  writePaper,
} from './held-record.ts';

/** How often the exam timer is updated. */
const LOOK_EVERY_MS = 1000;
const STILL_HERE_MS = 5000;
/** Short enough that a stalled sync is retried within the grace period at the end of an exam. */
const SYNC_TIMEOUT_MS = 8000;

type Answer = HeldSeat<CompiledLevel>;

interface StoredExam {
  readonly record: Shared<HeldRecord>;
  readonly paper: SentPaper | null;
  readonly runs: ReadonlyMap<string, RoomRun>;
}

/**
 * The candidate's client for a hosted exam. Each action is stored locally and then resent until the server
 * acknowledges it, so the candidate can keep working offline.
 */
export class HeldExam {
  readonly record: Shared<HeldRecord>;
  readonly paper: Store<SentPaper | null>;
  readonly isUp = createStore(true);
  /** The estimated current time on the server. */
  readonly clock: Store<number>;
  private readonly services: Services;
  private readonly pin: string;
  private readonly onOver: () => void;
  private readonly timer: ReturnType<typeof setInterval>;
  private base: { readonly clock: number; readonly at: number };
  /** Lab runs that the server has not acknowledged. */
  private waiting: Map<string, RoomRun>;
  /** The latest run of each lab. */
  private readonly runs: Map<string, RoomRun>;
  /** The first tick syncs, because the previous page may have left work unsent. */
  private toldAt = Number.NEGATIVE_INFINITY;
  private telling: Promise<void> | null = null;
  private acting: Promise<void> | null = null;

  constructor(services: Services, pin: string, { record, paper, runs }: StoredExam, onOver: () => void) {
    this.services = services;
    this.pin = pin;
    this.record = record;
    this.paper = createStore(paper);
    this.onOver = onOver;
    this.runs = new Map(runs);
    // The server ignores a run that arrives after the action that ends its lab, so the first sync includes
    // all runs.
    this.waiting = new Map(runs);
    this.base = { clock: Date.now() + record.get().aheadMs, at: performance.now() };
    this.clock = createStore(this.base.clock);
    this.timer = setInterval(() => this.look(), LOOK_EVERY_MS);
  }

  close(): void {
    clearInterval(this.timer);
  }

  /** Returns the local state of the attempt, or null if it has not started. */
  sitting(): Sitting | null {
    const paper = this.paper.get();
    return paper && afterActs(paper.sitting, this.record.get().acts);
  }

  async begin(): Promise<Result<unknown, Refused>> {
    const answer = await this.ask<Answer>('POST', 'exam/begin', {});
    if (!answer.ok) return answer;
    await this.takeSeat(answer.value);
    return ok(null);
  }

  /**
   * Records an action. If it ends a lab or the exam, the lab's latest progress is saved first and sent with
   * it.
   */
  readonly act = (act: Act): void => {
    const ends = act.act === 'endRoom' || act.act === 'finish';
    const hasRooms = this.sitting()?.tasks.some((task) => task.kind === 'room' && task.begunAt !== null);
    if (this.acting === null && !(ends && hasRooms === true)) {
      this.add(act);
      return;
    }
    const before = this.acting ?? Promise.resolve();
    const own = before.then(async () => {
      // If the save fails, continue with the last autosave.
      if (ends) await flushRoom().catch(() => {});
      this.add(act);
      if (this.acting === own) this.acting = null;
    });
    this.acting = own;
  };

  /** Queues a saved lab run for upload. */
  readonly keepRun = (run: RunRecord): void => {
    const [before, next] = [this.runs.get(run.levelId), recordRun(run.save as SaveFile)];
    if (before?.hash === next.hash && before.now === next.now) return;
    this.noteRun(run.levelId, next);
    this.waiting.set(run.levelId, next);
    // Send new commands immediately. If only time has advanced, the periodic sync is enough.
    if (before?.entries.length !== next.entries.length) void this.tell();
  };

  /** Records a lab's latest run without queuing it for upload. */
  noteRun(levelId: string, run: RoomRun): void {
    this.runs.set(levelId, run);
  }

  /** Merges the server's state into the local record. */
  async takeSeat({ facts, now, paper, acts }: Answer): Promise<void> {
    if (paper !== null && this.paper.get() === null) {
      await writePaper(this.services.keeper, this.pin, paper);
      this.paper.set(paper);
    }
    await this.record.change((kept) => ({
      ...kept,
      facts,
      acts: kept.acts.length >= acts.length ? kept.acts : acts,
    }));
    await this.takeNow(now);
  }

  /** Fetches the result of a finished exam. */
  result(): Promise<Result<HeldResult, Refused>> {
    return this.ask('GET', 'exam/result');
  }

  score(): Promise<Result<ExamScore, Refused>> {
    return this.ask('GET', 'exam/score');
  }

  /** Fetches the current verification code, appeals and withdrawn tasks. */
  resultNews(): Promise<Result<ResultNews, Refused>> {
    return this.ask('GET', 'exam/result/news');
  }

  /** Submits an appeal against a task's grade. */
  appeal(task: string, said: string): Promise<Result<unknown, Refused>> {
    return this.ask('POST', 'exam/appeals', { task, said });
  }

  /** Records which version of the result the candidate has seen. */
  async noteSeen(seen: string): Promise<void> {
    await this.record.change((kept) => ({ ...kept, seen }));
  }

  private async takeNow(now: HeldNow): Promise<void> {
    this.base = { clock: now.clock, at: performance.now() };
    await this.record.change((kept) => ({ ...kept, now, aheadMs: now.clock - Date.now() }));
  }

  private readClock(): number {
    return this.base.clock + performance.now() - this.base.at;
  }

  private add(act: Act): void {
    const { begunAt, endsAt } = this.record.get().now;
    if (begunAt === null || endsAt === null) return;
    const at = Math.round(Math.max(0, Math.min(this.readClock(), endsAt) - begunAt));
    void this.record.change((kept) => ({ ...kept, acts: [...kept.acts, { at, act }] }));
    void this.tell();
  }

  private look(): void {
    this.clock.set(this.readClock());
    const { now } = this.record.get();
    const isDone = this.sitting()?.finishedAt !== null;
    if (now.endsAt !== null && !isDone && this.clock.get() >= now.endsAt) this.act({ act: 'finish' });
    if (performance.now() - this.toldAt >= STILL_HERE_MS) void this.tell();
  }

  /** Sends all unacknowledged data. Concurrent callers share one request. */
  private tell(): Promise<void> {
    this.telling ??= this.send().then((isTaken) => {
      this.telling = null;
      // Immediately send any actions that were added during the request.
      const { acts, now } = this.record.get();
      if (isTaken && acts.length > now.kept) void this.tell();
    });
    return this.telling;
  }

  private async send(): Promise<boolean> {
    this.toldAt = performance.now();
    const { now, acts } = this.record.get();
    if (now.begunAt === null) return this.lookIn();
    const rooms = Object.fromEntries(this.waiting);
    const news = { from: now.kept, acts: acts.slice(now.kept), rooms };
    const answer = await this.ask<HeldNow>('POST', 'exam/news', news);
    if (!answer.ok) return false;
    for (const [id, run] of Object.entries(rooms)) if (this.waiting.get(id) === run) this.waiting.delete(id);
    // The server has lost data, for example by being restored from a backup.
    if (answer.value.kept < now.kept) this.waiting = new Map(this.runs);
    await this.takeNow(answer.value);
    return true;
  }

  /** Reloads the seat, because the instructor can change its settings before the exam starts. */
  private async lookIn(): Promise<boolean> {
    const answer = await this.ask<Answer>('GET', 'exam');
    if (answer.ok) await this.takeSeat(answer.value);
    return answer.ok;
  }

  private async ask<T>(method: 'GET' | 'POST', path: string, body?: unknown): Promise<Result<T, Refused>> {
    const { token } = this.record.get();
    const answer = await askServer<T>(method, path, {
      token,
      body,
      ...(path === 'exam/news' ? { timeoutMs: SYNC_TIMEOUT_MS } : {}),
    });
    this.isUp.set(answer.ok || answer.error.code !== 'noServer');
    if (!answer.ok && answer.error.code === 'noSeat') {
      this.close();
      this.onOver();
    }
    return answer;
  }
}

/** Opens a seat's exam from the server, or from local data if the server cannot be reached. */
export async function openHeld(
  services: Services,
  pin: string,
  token: string,
  onOver: () => void,
): Promise<Result<HeldExam, Refused>> {
  const { keeper } = services;
  if (!(await knowsHeld(keeper, pin, token))) await forgetHeld(keeper, pin);
  const shared = await shareHeld(keeper, pin);
  const answer = await askServer<Answer>('GET', 'exam', { token });
  if (!answer.ok && (answer.error.code !== 'noServer' || shared.get() === null)) return err(answer.error);
  if (answer.ok && shared.get() === null) {
    const { facts, now } = answer.value;
    await shared.change(
      (kept) => kept ?? { version: 1, token, facts, now, aheadMs: 0, acts: [], seen: null },
    );
  }
  const record = shared as Shared<HeldRecord>;
  const paper = await readPaper(keeper, pin);
  const runs = new Map<string, RoomRun>();
  for (const { id } of paper?.levels ?? []) {
    const stored = (await keeper.read(roomKey(pin, id))) as RunRecord | undefined;
    if (stored !== undefined) runs.set(id, recordRun(stored.save as SaveFile));
  }
  const held = new HeldExam(services, pin, { record, paper, runs }, onOver);
  if (answer.ok) {
    await held.takeSeat(answer.value);
    await takeRooms(services, pin, answer.value, held);
  }
  return ok(held);
}

/** Downloads the labs that were played on a different computer. */
async function takeRooms(
  { keeper }: Services,
  pin: string,
  { paper, rooms }: Answer,
  held: HeldExam,
): Promise<void> {
  for (const task of paper?.sitting.tasks ?? []) {
    if (task.kind !== 'room') continue;
    const [level, run] = [paper?.levels.find(({ id }) => id === task.id), rooms[task.id]];
    const key = roomKey(pin, task.id);
    const own = await keeper.read(key);
    if (own !== undefined || level === undefined || run === undefined) continue;
    held.noteRun(task.id, run);
    const { runFrom } = await import('./run-from.ts');
    const restored = await runFrom(level, task.seed, run);
    if (restored !== null) await keeper.write(key, restored);
  }
}
