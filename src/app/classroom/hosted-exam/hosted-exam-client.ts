import { type ActorRefFrom, createActor } from 'xstate';
import { type ApiCall, candidateRoutes, type ResponseOf } from '#api';
import {
  applyExamActions,
  type CandidateExamStatus,
  type ExamAction,
  type ExamAttempt,
  type ExamResultAmendments,
  type ExamScore,
  type HostedExamResult,
  isQuiz,
  type LabRun,
} from '#exam';
import { err, ok, type Result } from '#kernel';
import type { CompiledLevel } from '#levels';
import { type SaveFile, saveToRecordedRun } from '#session';
import { findOpenGame } from '../../game/run-actor.ts';
import { type ApiError, apiRequest } from '../../platform/api/api-request.ts';
import type { AppServices } from '../../platform/services.ts';
import type { CrossTabStore } from '../../platform/store/cross-tab-store.ts';
import { createStore, type Store } from '../../platform/store/external-store.ts';
import type { RunRecord } from '../../platform/store/runs.ts';
import { ServerScripts } from '../server-scripts.ts';
import { type ExamSyncTasks, examSyncMachine } from './exam-sync-machine.ts';
import {
  type CandidatePaper,
  cacheExamPaper,
  deleteHostedExamData,
  type HostedExamRecord,
  hasHostedExamRecord,
  labRunStorageKey,
  openHostedExamRecord,
  readCachedExamPaper,
} from './hosted-exam-record.ts';
import { releaseExamLock, updateExamLock } from './update-exam-locks.ts';

/** The timeout for a sync, short enough to allow a retry within the grace period at the end of an exam. */
const SYNC_TIMEOUT_MS = 8000;

type SeatResponse = ResponseOf<typeof candidateRoutes.open>;

/** Called when the seat is gone. If restored work has taken its place, the exam can be opened again. */
type OverHandler = (isReplaced: boolean) => void;

interface StoredExam {
  readonly record: CrossTabStore<HostedExamRecord>;
  readonly paper: CandidatePaper | null;
  readonly runs: ReadonlyMap<string, LabRun>;
}

/**
 * The candidate's client for a hosted exam. Each action is stored locally and then resent until the server
 * acknowledges it, so the candidate can keep working offline.
 */
export class HostedExamClient {
  readonly record: CrossTabStore<HostedExamRecord>;
  readonly paper: Store<CandidatePaper | null>;
  readonly isOnline = createStore(true);
  /** The estimated current time on the server. */
  readonly clock: Store<number>;
  private readonly services: AppServices;
  private readonly pin: string;
  private readonly token: string;
  private readonly onOver: OverHandler;
  private readonly actor: ActorRefFrom<typeof examSyncMachine>;
  private readonly unsubscribe: () => void;
  private base: { readonly clock: number; readonly at: number };
  /** Lab runs that the server has not acknowledged. */
  private unsentRuns: Map<string, LabRun>;
  /** The latest run of each lab. */
  private readonly runs: Map<string, LabRun>;
  private readonly scripts = new Map<string, ServerScripts>();

  constructor(services: AppServices, pin: string, { record, paper, runs }: StoredExam, onOver: OverHandler) {
    this.services = services;
    this.pin = pin;
    this.token = record.get().token;
    this.record = record;
    this.paper = createStore(paper);
    this.onOver = onOver;
    this.runs = new Map(runs);
    // The server ignores a run that arrives after the action that ends its lab, so the first sync includes
    // all runs.
    this.unsentRuns = new Map(runs);
    this.base = { clock: Date.now() + record.get().aheadMs, at: performance.now() };
    this.clock = createStore(this.base.clock);
    const tasks: ExamSyncTasks = {
      tick: () => this.tick(),
      endsLab: (action) => this.endsLab(action),
      saveLab: async () => findOpenGame(services)?.flush(),
      record: (action) => this.add(action),
      send: async () => (await this.send()) && record.get().acts.length > record.get().now.kept,
    };
    this.actor = createActor(examSyncMachine, { input: tasks }).start();
    // Another tab replaces the record when it opens a different attempt.
    this.unsubscribe = record.subscribe(() => this.isOwn(record.get()) || this.end());
  }

  close(): void {
    this.actor.send({ type: 'close' });
    this.unsubscribe();
  }

  private end(isReplaced = false): void {
    this.close();
    this.onOver(isReplaced);
  }

  private isOwn(record: HostedExamRecord | null): boolean {
    return record?.token === this.token;
  }

  private change(updater: (current: HostedExamRecord) => HostedExamRecord): Promise<void> {
    return this.record.change((current) => (this.isOwn(current) ? updater(current) : current));
  }

  /** Returns the local state of the attempt, or null if it has not started. */
  attempt(): ExamAttempt | null {
    const paper = this.paper.get();
    return paper && applyExamActions(paper.sitting, this.record.get().acts);
  }

  async begin(): Promise<Result<unknown, ApiError>> {
    const response = await this.request(candidateRoutes.begin());
    if (!response.ok) return response;
    await this.applySeat(response.value);
    return ok(null);
  }

  /**
   * Records an action. If it ends a lab or the exam, the lab's latest progress is saved first and sent with
   * it.
   */
  readonly dispatch = (action: ExamAction): void => this.actor.send({ type: 'act', action });

  scriptsOf(levelId: string): ServerScripts {
    const scripts = this.scripts.get(levelId) ?? new ServerScripts(this.token, levelId);
    this.scripts.set(levelId, scripts);
    return scripts;
  }

  /** Queues a saved lab run for upload. */
  readonly queueRun = (run: RunRecord): void => {
    const { workspace } = run.save as SaveFile;
    if (workspace !== undefined) this.scriptsOf(run.levelId).save(workspace);
    const [before, next] = [this.runs.get(run.levelId), saveToRecordedRun(run.save as SaveFile)];
    if (before?.hash === next.hash && before.now === next.now) return;
    this.setRun(run.levelId, next);
    this.unsentRuns.set(run.levelId, next);
    // Send new commands immediately. If only time has advanced, the periodic sync is enough.
    if (before?.entries.length !== next.entries.length) this.actor.send({ type: 'sync' });
  };

  /** Records a lab's latest run without queuing it for upload. */
  setRun(levelId: string, run: LabRun): void {
    this.runs.set(levelId, run);
  }

  /** Merges the server's state into the local record. */
  async applySeat({ facts, now, paper, acts }: SeatResponse): Promise<void> {
    if (paper !== null && this.paper.get() === null) {
      await cacheExamPaper(this.services.storage, this.pin, paper);
      this.paper.set(paper);
    }
    await this.change((current) => ({
      ...current,
      facts,
      acts: current.acts.length >= acts.length ? current.acts : acts,
    }));
    await this.applyStatus(now);
  }

  /** Fetches the result of a finished exam. */
  result(): Promise<Result<HostedExamResult<CompiledLevel>, ApiError>> {
    return this.request(candidateRoutes.getResult());
  }

  score(): Promise<Result<ExamScore, ApiError>> {
    return this.request(candidateRoutes.getScore());
  }

  /** Fetches the current verification code, appeals and withdrawn tasks. */
  resultUpdate(): Promise<Result<ExamResultAmendments, ApiError>> {
    return this.request(candidateRoutes.getAmendments());
  }

  /** Submits an appeal against a task's grade. */
  appeal(task: string, said: string): Promise<Result<unknown, ApiError>> {
    return this.request(candidateRoutes.appeal({ body: { task, said } }));
  }

  /** Records which version of the result the candidate has seen. */
  async markResultSeen(seen: string): Promise<void> {
    await this.change((current) => ({ ...current, seen }));
  }

  /** Dismisses the announcement with this ID and all earlier ones. */
  async dismissAnnouncements(dismissed: number): Promise<void> {
    await this.change((current) => ({ ...current, dismissed }));
  }

  private async applyStatus(now: CandidateExamStatus): Promise<void> {
    const { exam, coursePin } = this.record.get().facts;
    this.base = { clock: now.clock, at: performance.now() };
    await this.change((current) => ({
      ...current,
      facts: { ...current.facts, until: now.session?.until ?? current.facts.until },
      now,
      aheadMs: now.clock - Date.now(),
    }));
    const seat = { pin: this.pin, token: this.token, coursePin, isQuiz: isQuiz(exam) };
    await updateExamLock(this.services.examLocks, seat, now);
  }

  private readClock(): number {
    return this.base.clock + performance.now() - this.base.at;
  }

  private add(act: ExamAction): void {
    const { begunAt, endsAt } = this.record.get().now;
    if (begunAt === null || endsAt === null) return;
    const at = Math.round(Math.max(0, Math.min(this.readClock(), endsAt) - begunAt));
    void this.change((current) => ({ ...current, acts: [...current.acts, { at, act }] }));
  }

  private endsLab({ act }: ExamAction): boolean {
    const hasLabs = this.attempt()?.tasks.some((task) => task.kind === 'room' && task.begunAt !== null);
    return (act === 'endRoom' || act === 'finish') && hasLabs === true;
  }

  private tick(): void {
    this.clock.set(this.readClock());
    const { now } = this.record.get();
    const isDone = this.attempt()?.finishedAt !== null;
    if (now.endsAt !== null && !isDone && this.clock.get() >= now.endsAt) this.dispatch({ act: 'finish' });
  }

  private async send(): Promise<boolean> {
    const { now, acts, facts } = this.record.get();
    if (now.begunAt === null) return this.refreshSeat();
    const rooms = Object.fromEntries(this.unsentRuns);
    const call = candidateRoutes.sync({
      body: { seatSeed: facts.seatSeed, from: now.kept, acts: acts.slice(now.kept), rooms },
    });
    const response = await this.request(call, SYNC_TIMEOUT_MS);
    if (!response.ok) return false;
    for (const [id, run] of Object.entries(rooms))
      if (this.unsentRuns.get(id) === run) this.unsentRuns.delete(id);
    // The server has lost data, for example by being restored from a backup.
    if (response.value.kept < now.kept) this.unsentRuns = new Map(this.runs);
    await this.applyStatus(response.value);
    return true;
  }

  /** Reloads the seat, because the instructor can change its settings before the exam starts. */
  private async refreshSeat(): Promise<boolean> {
    const response = await this.request(candidateRoutes.open());
    if (response.ok) await this.applySeat(response.value);
    return response.ok;
  }

  private async request<T>(call: ApiCall<T>, timeoutMs?: number): Promise<Result<T, ApiError>> {
    const response = await apiRequest(call, { token: this.token, timeoutMs });
    this.isOnline.set(response.ok || response.error.code !== 'noServer');
    if (!response.ok && response.error.code === 'seatReplaced') this.end(true);
    if (!response.ok && response.error.code === 'noSeat') {
      this.end();
      await releaseExamLock(this.services.examLocks, this.token);
    }
    return response;
  }
}

/** Opens a seat's exam from the server, or from local data if the server cannot be reached. */
export async function openHostedExamClient(
  services: AppServices,
  pin: string,
  token: string,
  onOver: OverHandler,
): Promise<Result<HostedExamClient, ApiError>> {
  const { storage } = services;
  const response = await apiRequest(candidateRoutes.open(), { token });
  const seatSeed = response.ok ? response.value.facts.seatSeed : undefined;
  if (!(await hasHostedExamRecord(storage, pin, token, seatSeed))) await deleteHostedExamData(storage, pin);
  const shared = await openHostedExamRecord(storage, pin);
  if (!response.ok && (response.error.code !== 'noServer' || shared.get() === null))
    return err(response.error);
  if (response.ok && shared.get()?.token !== token) {
    const { facts, now } = response.value;
    await shared.change((current) => ({
      version: 1,
      facts,
      now,
      aheadMs: 0,
      acts: [],
      seen: null,
      ...current,
      token,
    }));
  }
  const record = shared as CrossTabStore<HostedExamRecord>;
  const paper = await readCachedExamPaper(storage, pin);
  const runs = new Map<string, LabRun>();
  for (const { id } of paper?.levels ?? []) {
    const stored = (await storage.read(labRunStorageKey(pin, id))) as RunRecord | undefined;
    if (stored !== undefined) runs.set(id, saveToRecordedRun(stored.save as SaveFile));
  }
  const client = new HostedExamClient(services, pin, { record, paper, runs }, onOver);
  if (response.ok) {
    await client.applySeat(response.value);
    await downloadLabs(services, pin, response.value, client);
  }
  return ok(client);
}

/** Downloads the labs that were played on a different computer. */
async function downloadLabs(
  { storage }: AppServices,
  pin: string,
  { paper, rooms }: SeatResponse,
  client: HostedExamClient,
): Promise<void> {
  for (const task of paper?.sitting.tasks ?? []) {
    if (task.kind !== 'room') continue;
    const [level, run] = [paper?.levels.find(({ id }) => id === task.id), rooms[task.id]];
    const key = labRunStorageKey(pin, task.id);
    const own = await storage.read(key);
    if (own !== undefined || level === undefined || run === undefined) continue;
    client.setRun(task.id, run);
    const { restoreLabRun } = await import('./restore-lab-run.ts');
    const restored = await restoreLabRun(level, task.seed, run, await client.scriptsOf(task.id).fetch());
    if (restored !== null) await storage.write(key, restored);
  }
}
