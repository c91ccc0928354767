import { setTimeout as sleep } from 'node:timers/promises';
import type { FastifyBaseLogger } from 'fastify';
import { type AttemptResult, getRunSeed, type ReportedFinding } from '#classroom';
import { isLabSeat } from '../classes/class-kinds.ts';
import { findCheckpoints } from '../store/checkpoints.ts';
import type { ClassStore } from '../store/class-store.ts';
import { readSeatLevel } from '../store/seat-levels.ts';
import type { VerifierProcess } from './verifier-process.ts';

/** A lab's findings are dropped from memory if nobody has requested them for this long. */
const IDLE_MS = 24 * 60 * 60_000;

/** How long a request waits for its analyses. The others continue in the background. */
const WAIT_MS = 1000;

export interface SeatAttempt {
  readonly seat: string;
  readonly result: AttemptResult;
}

interface Analysis extends SeatAttempt {
  /** Null if the analysis has failed. While it is pending, these are the findings of an earlier state, if any. */
  findings: readonly ReportedFinding[] | null;
  isPending: boolean;
}

interface LabCache {
  readonly analyses: Map<string, Analysis>;
  readonly usedAt: number;
}

export const getAttemptKey = ({ seat, result }: SeatAttempt): string => `${seat} ${result.attempt}`;

/** An unfinished attempt can continue, and a removed seat can be created again with the same ID. */
const isSameState = (a: AttemptResult, b: AttemptResult): boolean =>
  a.endedAt === b.endedAt && a.ending === b.ending && a.row?.now === b.row?.now;

/**
 * Lists the findings of verified attempts. An analysis replays a run many times, so it starts only on request and
 * runs in a low-priority process. Nothing is stored, so every attempt has the findings of the current release.
 */
export class AttemptAnalyzer {
  private readonly store: ClassStore;
  private readonly process: VerifierProcess;
  private readonly log: Pick<FastifyBaseLogger, 'error'>;
  /** By lab ID. The lab that was requested last comes last, and is analyzed first. */
  private readonly labs = new Map<string, LabCache>();
  private working: Promise<void> | null = null;
  private isClosed = false;

  constructor(store: ClassStore, process: VerifierProcess, log: Pick<FastifyBaseLogger, 'error'>) {
    this.store = store;
    this.process = process;
    this.log = log;
  }

  /** Returns the analyses of a lab's attempts by `getAttemptKey`, which are completed in place. It forgets any others. */
  request(labId: string, attempts: readonly SeatAttempt[]): ReadonlyMap<string, Readonly<Analysis>> {
    const known = this.labs.get(labId)?.analyses;
    const analyses = new Map(
      attempts.map((one): [string, Analysis] => {
        const key = getAttemptKey(one);
        const old = known?.get(key);
        if (old !== undefined && isSameState(old.result, one.result)) return [key, old];
        const findings = old?.result.ending === 'unfinished' ? old.findings : null;
        return [key, { ...one, findings, isPending: true }];
      }),
    );
    this.labs.delete(labId);
    this.labs.set(labId, { analyses, usedAt: Date.now() });
    if (this.findNext() !== undefined) this.working ??= this.work();
    return analyses;
  }

  /** Waits briefly for the pending analyses, so that a few new attempts need no second request. */
  async settle(): Promise<void> {
    if (this.working !== null) await Promise.race([this.working, sleep(WAIT_MS, null, { ref: false })]);
  }

  /** Frees the memory of idle labs, lets failed analyses be retried, and stops the process until it is needed. */
  evictIdle(): void {
    for (const [id, { usedAt, analyses }] of this.labs) {
      if (Date.now() - usedAt > IDLE_MS) this.labs.delete(id);
      for (const [key, one] of analyses) if (!one.isPending && one.findings === null) analyses.delete(key);
    }
    if (this.working === null) void this.process.close();
  }

  async close(): Promise<void> {
    this.isClosed = true;
    await this.process.close();
    await this.working;
  }

  private findNext(): Analysis | undefined {
    if (this.isClosed) return undefined;
    for (const { analyses } of [...this.labs.values()].reverse())
      for (const analysis of analyses.values()) if (analysis.isPending) return analysis;
    return undefined;
  }

  private async work(): Promise<void> {
    for (let next = this.findNext(); next !== undefined; next = this.findNext()) {
      const { seat } = next;
      next.findings = await this.analyze(next).catch((error: unknown) => {
        if (!this.isClosed) this.log.error({ err: error, seat }, 'A class run could not be analyzed');
        return null;
      });
      next.isPending = false;
    }
    this.working = null;
  }

  private async analyze(attempt: SeatAttempt): Promise<Analysis['findings']> {
    const seat = await this.store.seatBy('id', attempt.seat);
    if (!isLabSeat(seat)) return null;
    const [state, level] = await Promise.all([this.findState(attempt), readSeatLevel(this.store, seat)]);
    if (state === undefined || level === null) return null;
    const run = await this.store.run(seat.id, state);
    if (this.isClosed) return null;
    return this.process.request({ t: 'analyze', level, seed: getRunSeed(seat.seed, seat.class, state), run });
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
