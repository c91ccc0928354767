import { setTimeout as sleep } from 'node:timers/promises';
import type { FastifyBaseLogger } from 'fastify';
import { type AttemptResult, getLabActivity, getRunSeed, type ReportedDeskState } from '#classroom';
import { type Design, type DesignScores, simVersion } from '#domain';
import { serializeCanonical } from '#kernel';
import { FIRST_RECORDED_RULES_VERSION } from '#session';
import type { Lab, SeatIn } from '../classes/class-kinds.ts';
import type { ClassStore } from '../store/class-store.ts';
import { getSeatLevelKey, readSeatLevel } from '../store/seat-levels.ts';
import { DesignScorer } from '../verifier/design-scorer.ts';
import type { LogUpdate, VerificationSummary } from '../verifier/run-verifier.ts';
import { ReplayError, type VerifierProcess } from '../verifier/verifier-process.ts';
import { UNSUPPORTED_RULES_FAILURE } from '../verifier/verify-run.ts';

/** Seats that have not been requested for this long are dropped from memory. */
const IDLE_MS = 15 * 60_000;

/** How long a request waits for designs or years to be verified. The queue of a large class can take minutes. */
const WAIT_MS = 3000;

interface SeatCache {
  readonly levelKey: string;
  readonly process: VerifierProcess;
  /** A removed seat can be created again with the same ID, but it then has a new seed. */
  readonly seed: number;
  /** The results of attempts that have ended, by attempt number. */
  readonly ended: Map<number, AttemptResult>;
  /** The desk state that the verifier process last replayed, and its result. */
  latest: {
    readonly state: ReportedDeskState;
    readonly result: AttemptResult;
    readonly tested: Design | undefined;
  } | null;
  /** The scores that are shown for an unfinished challenge. */
  preview?: DesignScores | undefined;
  /** The unfinished run that was last graded, by the arrival time of its state. */
  unfinished?: { readonly heard: number; readonly result: Promise<AttemptResult> } | undefined;
  /** Serializes verification, because the verifier follows one attempt per seat. */
  queue: Promise<unknown>;
  usedAt: number;
  lastResults: readonly AttemptResult[];
}

interface AttemptVerifierOptions {
  readonly waitMs?: number | undefined;
  /** Called when the result of an attempt that has ended is stored. */
  readonly onFinalized?: (seat: SeatIn<Lab>, result: AttemptResult) => void;
}

/** Verifies class attempts by replaying them. A verified attempt that has ended is never replayed again. */
export class AttemptVerifier {
  /** Replaying a year takes seconds, so years have a low-priority process and never delay other labs. */
  readonly yearProcess: VerifierProcess;
  readonly waitMs: number;
  private readonly store: ClassStore;
  private readonly verifier: VerifierProcess;
  private readonly designs: DesignScorer;
  private readonly log: Pick<FastifyBaseLogger, 'error'>;
  private readonly onFinalized: AttemptVerifierOptions['onFinalized'];
  private readonly seats = new Map<string, SeatCache>();
  private readonly levels = new Map<
    string,
    { readonly process: VerifierProcess; readonly loading: Promise<unknown> }
  >();
  private generation = 0;

  constructor(
    store: ClassStore,
    verifier: VerifierProcess,
    log: Pick<FastifyBaseLogger, 'error'>,
    { waitMs = WAIT_MS, onFinalized }: AttemptVerifierOptions = {},
  ) {
    this.onFinalized = onFinalized;
    this.waitMs = waitMs;
    this.store = store;
    this.verifier = verifier;
    this.designs = new DesignScorer(verifier.createBackgroundProcess(), (key) => store.level(key));
    this.yearProcess = verifier.createBackgroundProcess();
    this.log = log;
  }

  async close(): Promise<void> {
    await Promise.all([this.designs.close(), this.yearProcess.close()]);
  }

  /** Returns null if a lab is slow to verify and the work takes too long. It then continues in the background. */
  waitFor<T>(lab: Lab, work: Promise<T>): Promise<T | null> {
    if (!getLabActivity(lab).isSlowToVerify) return work;
    return Promise.race([work, sleep(this.waitMs, null, { ref: false })]);
  }

  /** Verifies a seat's attempts, up to and including the one in `state`, and returns their results. */
  verifyThrough(seat: SeatIn<Lab>, state: ReportedDeskState): Promise<readonly AttemptResult[]> {
    const cache = this.cacheOf(seat);
    const results = cache.queue.then(() => this.collect(seat, state, cache));
    cache.queue = results.then(
      (value) => {
        cache.lastResults = value;
      },
      () => {},
    );
    return results;
  }

  /** Grades an unfinished run as it stood in `state`. Simultaneous requests share one replay. */
  gradeUnfinished(seat: SeatIn<Lab>, state: ReportedDeskState): Promise<AttemptResult> {
    const cache = this.cacheOf(seat);
    if (cache.unfinished?.heard === state.heard) return cache.unfinished.result;
    const result = this.gradeAsItStands(seat, state, 'unfinished');
    cache.unfinished = { heard: state.heard, result };
    result.catch(() => {
      cache.unfinished = undefined;
    });
    return result;
  }

  /** The results of the last completed verification, without waiting for one that is in progress. */
  lastKnown(seat: SeatIn<Lab>): readonly AttemptResult[] {
    return this.cacheOf(seat).lastResults;
  }

  /**
   * Returns the scores of a seat's best tested design, without waiting for its evaluation. Until that has
   * ended, it returns the scores of the seat's previous design.
   */
  previewDesign(seat: SeatIn<Lab>): DesignScores | undefined {
    const cache = this.cacheOf(seat);
    const { latest, levelKey } = cache;
    // `latest` is null while a replay is in progress.
    if (latest === null) return cache.preview;
    const { tested: design } = latest;
    cache.preview = design && (this.designs.preview(seat.id, { levelKey, design }) ?? cache.preview);
    return cache.preview;
  }

  /** Frees the memory of idle and deleted seats, and of levels that no remaining seat uses. */
  evictIdle(): void {
    const evict = (cache: Map<string, { readonly process: VerifierProcess }>, key: string) => {
      // A process that has exited has nothing left to free.
      cache
        .get(key)
        ?.process.request({ t: 'forget', key })
        .catch(() => {});
      cache.delete(key);
    };
    for (const [id, { usedAt }] of this.seats) if (Date.now() - usedAt > IDLE_MS) evict(this.seats, id);
    const used = new Set([...this.seats.values()].map(({ levelKey }) => levelKey));
    for (const key of this.levels.keys()) if (!used.has(key)) evict(this.levels, key);
  }

  private processOf(lab: Lab): VerifierProcess {
    return getLabActivity(lab).isLongRun ? this.yearProcess : this.verifier;
  }

  private cacheOf(seat: SeatIn<Lab>): SeatCache {
    const { id, seed } = seat;
    const generation = this.verifier.generation + this.yearProcess.generation;
    if (this.generation !== generation) {
      this.generation = generation;
      this.levels.clear();
      this.seats.clear();
    }
    if (this.seats.get(id)?.seed !== seed) this.seats.delete(id);
    const cache = this.seats.get(id) ?? {
      seed,
      levelKey: getSeatLevelKey(seat),
      process: this.processOf(seat.class),
      ended: new Map(),
      latest: null,
      queue: Promise.resolve(),
      usedAt: 0,
      lastResults: [],
    };
    cache.usedAt = Date.now();
    this.seats.set(id, cache);
    return cache;
  }

  private async collect(
    seat: SeatIn<Lab>,
    state: ReportedDeskState,
    cache: SeatCache,
  ): Promise<readonly AttemptResult[]> {
    const { ended } = cache;
    if (cache.latest?.state.attempt !== state.attempt && !ended.has(state.attempt)) {
      for (const result of await this.store.results.ofSeat(seat.id)) ended.set(result.attempt, result);
      const earlier = await this.store.pastStates(seat.id, 1, state.attempt);
      for (const [index, past] of earlier.entries()) {
        if (ended.has(past.attempt)) continue;
        const isRestarted = !past.isFinished && (earlier[index + 1] ?? state).round !== past.round;
        const result = isRestarted
          ? this.gradeAsItStands(seat, past, 'restarted')
          : this.verify(seat, past, cache);
        await this.finalize(seat, await result, cache);
      }
    }
    const current = ended.get(state.attempt) ?? (await this.verify(seat, state, cache));
    const isFinished = current.doubt === null && current.row?.outcome !== 'running';
    if (isFinished && !ended.has(state.attempt)) await this.finalize(seat, current, cache);
    const earlier = [...ended.values()].filter(({ attempt }) => attempt < state.attempt);
    return [...earlier.sort((a, b) => a.attempt - b.attempt), current];
  }

  /** Records an ended attempt. A failed verification is only cached, so that a later release can retry. */
  private async finalize(seat: SeatIn<Lab>, result: AttemptResult, { ended }: SeatCache): Promise<void> {
    if (result.doubt === null) {
      await this.store.results.add(seat, result);
      this.onFinalized?.(seat, result);
    }
    ended.set(result.attempt, result);
  }

  private async verify(
    seat: SeatIn<Lab>,
    state: ReportedDeskState,
    cache: SeatCache,
  ): Promise<AttemptResult> {
    const previous = cache.latest !== null && isSameSegment(cache.latest.state, state) ? cache.latest : null;
    // A run that has failed is replayed again only when its log grows, not on every heartbeat.
    const isUnchanged =
      previous?.state.seq === state.seq &&
      previous.state.isFinished === state.isFinished &&
      (previous.result.doubt !== null ||
        (previous.state.now === state.now && previous.state.hash === state.hash));
    if (isUnchanged) return { ...previous.result, ...describeHints(state) };
    cache.latest = null;
    const canContinue =
      previous?.result.doubt === null && previous.state.seq <= state.seq && state.simVersion === simVersion;
    const continued = canContinue ? await this.replay('verify', seat, state, previous.state.seq) : null;
    // Fall back to a full replay: a reloaded page resumes from its autosave, which can be an earlier state.
    const finding = continued?.doubt === null ? continued : await this.replay('verify', seat, state, null);
    const result = toResult(finding, state);
    cache.latest = { state, result, tested: finding.tested };
    return result;
  }

  private async gradeAsItStands(
    seat: SeatIn<Lab>,
    state: ReportedDeskState,
    ending: NonNullable<AttemptResult['ending']>,
  ): Promise<AttemptResult> {
    return { ...toResult(await this.replay('grade', seat, state, null), state), ending };
  }

  /** Replays the entries after number `after`, or the whole attempt if it is null. */
  private async replay(
    t: 'verify' | 'grade',
    seat: SeatIn<Lab>,
    state: ReportedDeskState,
    after: number | null,
    scored?: LogUpdate['scored'],
  ): Promise<VerificationSummary> {
    const levelKey = getSeatLevelKey(seat);
    await this.loadLevel(seat);
    const run = await this.store.run(seat.id, state, after ?? 0);
    const needsOrders = run.entries.some(({ actor }) => actor === 'instructor');
    const orders = needsOrders ? await this.store.commandsAfter(seat.classId, 0) : [];
    const update = {
      seat: seat.id,
      seed: getRunSeed(seat.seed, seat.class, state),
      levelKey,
      oldestRules: seat.class.simVersion ?? FIRST_RECORDED_RULES_VERSION,
      orders: orders.filter(({ to }) => to === 'all' || to.includes(seat.id)),
      isWhole: after === null,
      run,
      scored,
    };
    try {
      const summary = await this.processOf(seat.class).request<VerificationSummary>({ t, update });
      const { unscored: design } = summary;
      if (design === undefined) return summary;
      const purpose = t === 'verify' ? 'submission' : 'unfinishedRun';
      const scores = await this.designs.score({ levelKey, design }, purpose);
      return await this.replay(t, seat, state, null, { design, scores });
    } catch (error) {
      if (!(error instanceof ReplayError)) throw error;
      this.log.error({ err: error, seat: seat.id }, 'A class run could not be replayed');
      return { row: null, doubt: UNSUPPORTED_RULES_FAILURE, score: null, faults: 0 };
    }
  }

  private loadLevel(seat: SeatIn<Lab>): Promise<unknown> {
    const key = getSeatLevelKey(seat);
    const known = this.levels.get(key);
    if (known !== undefined) return known.loading;
    const process = this.processOf(seat.class);
    const loading = readSeatLevel(this.store, seat).then(
      (level) => level && process.request({ t: 'loadLevel', key, level }),
    );
    this.levels.set(key, { process, loading });
    loading.catch(() => this.levels.delete(key));
    return loading;
  }
}

const describeHints = ({ hints, hasSeenAnswer }: ReportedDeskState) => ({
  hints,
  ...(hasSeenAnswer && { hasSeenAnswer }),
});

const toResult = (
  { tested: _, ...summary }: VerificationSummary,
  state: ReportedDeskState,
): AttemptResult => ({
  ...summary,
  attempt: state.attempt,
  simVersion: state.simVersion,
  ...describeHints(state),
  endedAt: state.finished ?? state.heard,
});

const isSameSegment = (a: ReportedDeskState, b: ReportedDeskState): boolean =>
  a.attempt === b.attempt &&
  a.simVersion === b.simVersion &&
  serializeCanonical(a.earlier) === serializeCanonical(b.earlier);
