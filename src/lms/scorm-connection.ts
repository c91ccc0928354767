import type { ScormInteraction } from './interactions.ts';
import {
  findScormApi,
  SCORM_DIALECTS,
  type ScormApi,
  type ScormDialect,
  type ScormResult,
  type ScormVersion,
} from './scorm-api.ts';
import { parseSuspendData } from './suspend-data.ts';

/** Successive retry delays. The last one repeats. */
const RETRY_DELAYS_MS = [2000, 5000, 15_000, 30_000] as const;

/** The name of a flag set on the API object when the session ends. It survives a reload of the frame. */
const ENDED = 'clusterRoomEnded';

const INTERACTIONS = 'cmi.interactions';

export type ScormMode = 'graded' | 'review' | 'practice';

/** The page functions that the connection depends on. */
export interface ScormPageEnvironment {
  /** Returns a monotonic time in ms. */
  now(): number;
  /** Schedules a callback and returns a function that cancels it. */
  schedule(ms: number, callback: () => void): () => void;
  /** Called after each successful or failed attempt to send data. */
  onStatusChange(): void;
  /** Checks whether the LMS server responds. Without this check, the result of a commit is trusted. */
  checkConnection?(done: (isReachable: boolean) => void): void;
}

/**
 * A SCORM session that resends its data until the LMS has it.
 *
 * Moodle reports a successful commit while offline, so each commit is followed by a connection check. Its
 * SCORM 1.2 runtime also sends a value only once, even if that request fails. To resend a value, we commit a
 * placeholder and then the value.
 */
export class ScormConnection {
  /** The learner's ID in the LMS. */
  readonly learner: string;
  /** The suspend data from the previous visit. */
  readonly suspendData: string;
  /** How the LMS launched the package. `practice` stands for the browse and no-credit modes. */
  readonly mode: ScormMode;
  /** The result that the LMS had at launch. */
  readonly recorded: ScormResult;
  /** Whether the LMS has accepted any commit in this session. */
  hasCommitted = false;
  /** Whether the LMS has received everything that was sent. */
  isSynced = true;
  /** Whether the LMS accepted the suspend data. */
  isSuspendDataSaved = true;
  private readonly api: ScormApi;
  private readonly names: ScormDialect;
  private readonly host: ScormPageEnvironment;
  private readonly startedAt: number;
  /** The highest grade reported in this attempt. */
  grade: number;
  private last: { readonly standing: ScormResult; readonly text: string } | null = null;
  private isPassed: boolean;
  private readonly values = new Map<string, string>();
  /** Elements that have changed since the last confirmed commit. */
  private readonly unconfirmed = new Set<string>();
  /** The real values of the elements that currently hold a placeholder. */
  private readonly replaced = new Map<string, string>();
  private needsResend = false;
  private pendingChecks = 0;
  private isClosed = false;
  private hasLmsPassMark = false;
  private failures = 0;
  private cancelRetry = () => {};

  private constructor(api: ScormApi, names: ScormDialect, host: ScormPageEnvironment) {
    this.api = api;
    this.names = names;
    this.host = host;
    this.startedAt = host.now();
    this.learner = this.call(names.get, names.learner);
    const isFirst = names.entry !== null && this.call(names.get, names.entry) === 'ab-initio';
    this.suspendData = isFirst ? '' : this.call(names.get, names.kept);
    const isUnscored = isFirst || (names.entry !== null && parseSuspendData(this.suspendData).isUnscored);
    this.grade = isUnscored ? 0 : Number(this.call(names.get, names.grade)) || 0;
    const status = this.call(names.get, names.status);
    this.isPassed = status === 'passed';
    this.recorded = {
      grade: this.grade,
      status: status === 'passed' || status === 'failed' ? status : 'incomplete',
    };
    this.values.set(names.status, status);
    if (this.grade > 0) this.values.set(names.grade, String(this.grade));
    const mode = this.call(names.get, names.mode);
    const isForCredit = mode !== 'browse' && this.call(names.get, names.credit) !== 'no-credit';
    this.mode = mode === 'review' ? mode : isForCredit ? 'graded' : 'practice';
  }

  /** Finds the SCORM API and starts a session. Returns null if there is no API or it rejects the session. */
  static open(page: Window, version: ScormVersion, host: ScormPageEnvironment): ScormConnection | null {
    const names = SCORM_DIALECTS[version];
    const api = findScormApi(page, names.api);
    if (api === null) return null;
    const isOpen =
      callApi(api, names.start, ['']) === 'true' ||
      // After a reload, the session is already initialized. Check the flag, because some LMSs appear to
      // accept data after the session has ended.
      ((Reflect.get(api, ENDED) as unknown) !== true && callApi(api, names.set, names.stay) === 'true');
    return isOpen ? new ScormConnection(api, names, host) : null;
  }

  /** Whether results are reported to the LMS. */
  get isGraded(): boolean {
    return this.mode === 'graded';
  }

  /** The result that was last sent, or else the one that the LMS had at launch. */
  get result(): ScormResult {
    return this.last?.standing ?? this.recorded;
  }

  /** The maximum length of the suspend data. */
  get limit(): number {
    // Leave room for the resend placeholder, which is one character longer.
    return this.names.limit - 1;
  }

  /** Whether a new score or status is waiting for its connection check. */
  get isSending(): boolean {
    return this.unconfirmed.has(this.names.grade) || this.unconfirmed.has(this.names.status);
  }

  /**
   * Returns the pass mark from 0 to 100: the LMS's if it has one, and otherwise `fallback`. An LMS applies its
   * pass mark to the stored score, so with a pass mark, an earlier pass is also evaluated again.
   */
  adoptPassMark(fallback: number | undefined): number | undefined {
    const [name, factor] = this.names.passMark;
    const fromLms = Number.parseFloat(this.call(this.names.get, name)) * factor;
    this.hasLmsPassMark = Number.isFinite(fromLms);
    const passMark = this.hasLmsPassMark ? Math.min(100, Math.max(0, fromLms)) : fallback;
    // Allow for floating-point error in a scaled value such as 0.55.
    if (passMark !== undefined && this.grade < passMark - 1e-6) this.isPassed = false;
    return passMark;
  }

  /**
   * Appends interactions to those in the LMS. The next call to `send` commits them. Returns false if the LMS
   * does not support interactions, which are optional in SCORM 1.2.
   */
  addInteractions(interactions: readonly ScormInteraction[]): boolean {
    const count = Number.parseInt(this.call(this.names.get, `${INTERACTIONS}._count`), 10);
    if (Number.isNaN(count) || this.isClosed) return false;
    for (const [index, interaction] of interactions.entries())
      for (const [element, value] of Object.entries(interaction))
        this.set(`${INTERACTIONS}.${count + index}.${element}`, value);
    return true;
  }

  /** Lets the next result replace a better one. Otherwise, the score never decreases and a pass is kept. */
  withdrawResult(): void {
    this.grade = 0;
    this.isPassed = false;
  }

  /** Sends the learner's result and suspend data. */
  send(standing: ScormResult, text: string): void {
    if (!this.isGraded) return;
    this.isPassed ||= standing.status === 'passed';
    this.grade = Math.max(this.grade, standing.grade);
    const status = this.isPassed ? 'passed' : standing.status;
    this.last = { standing: { ...standing, grade: this.grade, status }, text };
    this.flush();
  }

  /** Resends any undelivered data immediately. */
  retryNow(): void {
    if (!this.isSynced) this.flush();
  }

  /** Ends the session. Nothing can be sent afterward. */
  close(): void {
    this.cancelRetry();
    this.isClosed = true;
    if (this.last !== null) this.write(this.last);
    else this.preserveAttempt();
    const { completesByPassMark, commit, end } = this.names;
    // During a retake, the earlier score would complete the attempt, so only commit.
    const mustStayOpen = completesByPassMark && this.hasLmsPassMark && this.last?.standing.isResumable;
    this.call(mustStayOpen ? commit : end, '');
    Reflect.set(this.api, ENDED, true);
  }

  /**
   * Keeps the LMS from completing or discarding the attempt when a session ends without having reported
   * anything.
   */
  private preserveAttempt(): void {
    if (this.values.get(this.names.status) === 'not attempted') this.set(this.names.status, 'browsed');
    if (this.suspendData !== '') this.set(...this.names.stay);
  }

  private flush(): void {
    if (this.last === null || this.isClosed) return;
    this.cancelRetry();
    if (!this.write(this.last)) this.retryLater();
    else this.commit(() => (this.needsResend ? this.resend() : this.confirm()));
    this.host.onStatusChange();
  }

  /** Commits and checks the connection, retrying on failure. The last pending check calls `onDelivered`. */
  private commit(onDelivered: () => void): void {
    if (this.call(this.names.commit, '') !== 'true') {
      this.retryLater();
      return;
    }
    this.hasCommitted = true;
    this.pendingChecks += 1;
    const done = (isReachable: boolean) => {
      this.pendingChecks -= 1;
      if (this.isClosed) return;
      if (!isReachable) this.retryLater();
      else if (this.pendingChecks === 0) onDelivered();
      this.host.onStatusChange();
    };
    if (this.host.checkConnection === undefined) done(true);
    else this.host.checkConnection(done);
  }

  private confirm(): void {
    this.unconfirmed.clear();
    this.isSynced = true;
    this.failures = 0;
  }

  private resend(): void {
    this.needsResend = false;
    for (const name of this.unconfirmed) {
      const placeholder = this.names.placeholders[name.replace(/\.\d+\./, '.n.')];
      const value = this.values.get(name) ?? '';
      if (placeholder === undefined) continue;
      this.replaced.set(name, value);
      this.call(this.names.set, name, placeholder(value));
    }
    // A hidden tab commits asynchronously, so wait for a round trip before the real values follow.
    this.commit(() => this.flush());
  }

  private retryLater(): void {
    const wait = RETRY_DELAYS_MS[Math.min(this.failures, RETRY_DELAYS_MS.length - 1)] ?? 0;
    this.failures += 1;
    this.isSynced = false;
    this.needsResend = true;
    this.cancelRetry();
    this.cancelRetry = this.host.schedule(wait, () => this.flush());
  }

  /** Sets all elements. Returns whether the LMS accepted the result. */
  private write({ standing, text }: { readonly standing: ScormResult; readonly text: string }): boolean {
    for (const [name, value] of this.replaced) this.call(this.names.set, name, value);
    this.replaced.clear();
    // For an unfinished attempt, a first score of 0 would put a grade in the gradebook.
    const hasScore =
      standing.grade > 0 || standing.status !== 'incomplete' || this.values.has(this.names.grade);
    const values = this.names.standing(standing, this.host.now() - this.startedAt, hasScore);
    const accepted = [...Object.entries(values), this.names.stay].map(([name, value]) =>
      this.set(name, value),
    );
    this.isSuspendDataSaved = this.set(this.names.kept, text);
    return accepted.every(Boolean);
  }

  private set(name: string, value: string): boolean {
    if (this.values.get(name) !== value) this.unconfirmed.add(name);
    this.values.set(name, value);
    return this.call(this.names.set, name, value) === 'true';
  }

  private call(name: string, ...args: readonly string[]): string {
    return callApi(this.api, name, args);
  }
}

/** Calls a SCORM API method. Returns an empty string if it throws, for example because its window closed. */
function callApi(api: ScormApi, name: string, args: readonly string[]): string {
  try {
    return String(api[name]?.(...args) ?? '');
  } catch {
    return '';
  }
}
