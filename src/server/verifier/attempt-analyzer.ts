import { setTimeout as sleep } from 'node:timers/promises';
import type { FastifyBaseLogger } from 'fastify';
import { getRunSeed } from '#classroom';
import { isLabSeat } from '../classes/class-kinds.ts';
import { readAnalyses, type SeatAttempt, saveAnalysis } from '../store/attempt-analyses.ts';
import { findCheckpoints } from '../store/checkpoints.ts';
import type { ClassStore } from '../store/class-store.ts';
import { readSeatLevel } from '../store/seat-levels.ts';
import type { Analysis } from '../store/tables.ts';
import type { VerifierProcess } from './verifier-process.ts';

/** How long a request waits for missing analyses, so that a few new attempts need no second request. */
const WAIT_MS = 1000;

export const getAttemptKey = ({ seat, result }: SeatAttempt): string => `${seat} ${result.attempt}`;

/** A failure applies to one state of an attempt. */
const getFailureKey = (one: SeatAttempt): string => `${getAttemptKey(one)} ${one.result.endedAt}`;

/** Analyzes verified attempts and stores the results. That takes many replays, so it has a low-priority process. */
export class AttemptAnalyzer {
  private readonly store: ClassStore;
  private readonly process: VerifierProcess;
  private readonly log: Pick<FastifyBaseLogger, 'error'>;
  /** By `getAttemptKey`. The last attempt is analyzed first, so a request does not wait behind a backlog. */
  private readonly queue = new Map<string, SeatAttempt>();
  private readonly failed = new Set<string>();
  private working: Promise<void> | null = null;
  private isClosed = false;

  constructor(store: ClassStore, process: VerifierProcess, log: Pick<FastifyBaseLogger, 'error'>) {
    this.store = store;
    this.process = process;
    this.log = log;
  }

  enqueue({ seat, result }: SeatAttempt): void {
    const key = getAttemptKey({ seat, result });
    if (this.isClosed) return;
    this.queue.delete(key);
    this.queue.set(key, { seat, result });
    this.working ??= this.work();
  }

  /**
   * Returns the analyses of attempts by `getAttemptKey`, and queues the missing ones. `analysis` is null if it has
   * failed. While it is pending, it is that of an earlier state of an unfinished attempt, if there is one.
   */
  async request(attempts: readonly SeatAttempt[]) {
    let find = await readAnalyses(this.store.db, attempts);
    const isPending = (one: SeatAttempt) => !find(one)?.isCurrent && !this.failed.has(getFailureKey(one));
    const missing = attempts.filter(isPending);
    for (const attempt of missing) this.enqueue(attempt);
    if (missing.length > 0) {
      await Promise.race([this.working, sleep(WAIT_MS, null, { ref: false })]);
      find = await readAnalyses(this.store.db, attempts);
    }
    return new Map(
      attempts.map((one) => {
        const stored = find(one);
        const analysis = stored && (stored.isCurrent || isPending(one)) ? stored.analysis : null;
        return [getAttemptKey(one), { analysis, isPending: isPending(one) }];
      }),
    );
  }

  /** Lets failed analyses be retried, and stops the process until it is needed. */
  evictIdle(): void {
    this.failed.clear();
    if (this.working === null) void this.process.close();
  }

  async close(): Promise<void> {
    this.isClosed = true;
    this.queue.clear();
    await this.process.close();
    await this.working;
  }

  private async work(): Promise<void> {
    const findLast = () => [...this.queue].at(-1);
    for (let next = findLast(); next !== undefined; next = findLast()) {
      const [key, attempt] = next;
      this.queue.delete(key);
      if (this.failed.has(getFailureKey(attempt))) continue;
      const isDone = await this.analyze(attempt).catch((error: unknown) => {
        if (!this.isClosed)
          this.log.error({ err: error, seat: attempt.seat }, 'A class run could not be analyzed');
        return false;
      });
      if (!isDone) this.failed.add(getFailureKey(attempt));
    }
    this.working = null;
  }

  /** Returns false if the attempt cannot be analyzed. */
  private async analyze(attempt: SeatAttempt): Promise<boolean> {
    // A request can queue an attempt again while it is being analyzed.
    if ((await readAnalyses(this.store.db, [attempt]))(attempt)?.isCurrent) return true;
    const seat = await this.store.seatBy('id', attempt.seat);
    // A removed seat is not a failure, because it can be restored.
    if (!isLabSeat(seat)) return true;
    const [state, level] = await Promise.all([this.findState(attempt), readSeatLevel(this.store, seat)]);
    if (state === undefined || level === null) return false;
    const run = await this.store.run(seat.id, state);
    if (this.isClosed) return false;
    const seed = getRunSeed(seat.seed, seat.class, state);
    const analysis = await this.process.request<Analysis | null>({ t: 'analyze', level, seed, run });
    if (analysis !== null) await saveAnalysis(this.store.db, attempt, analysis);
    return analysis !== null;
  }

  /** Returns the state in which an attempt was graded, and not what the trainee did after a deadline. */
  private async findState({ seat, result: { attempt, ending, endedAt = 0 } }: SeatAttempt) {
    const checkpoints = ending === 'unfinished' ? await findCheckpoints(this.store.db, [seat], endedAt) : [];
    const current = await this.store.state(seat);
    if (current === null) return undefined;
    const past = await this.store.pastStates(seat, attempt, current.attempt);
    const states = [...checkpoints.map(({ state }) => state), ...past, current];
    return states.find((state) => state.attempt === attempt);
  }
}
