import { readKept } from './kept-text.ts';
import {
  type Dialect,
  dialects,
  findApi,
  type ScormApi,
  type ScormVersion,
  type Standing,
} from './scorm-api.ts';

/** How long it waits before it tries again, in ms; the last one from then on. */
const TRY_AGAIN_MS = [2000, 5000, 15_000, 30_000] as const;

/** A mark on an API to which somebody has said goodbye: it outlives the page in its frame. */
const ENDED = 'clusterRoomEnded';

/** What the line needs of the page. */
export interface Host {
  /** Ms of a clock that never goes back. */
  now(): number;
  /** Calls back once after so many ms; returns the way to stop that. */
  later(ms: number, callback: () => void): () => void;
  /** Something was sent, or could not be. */
  onNews(): void;
  /** Checks whether the LMS server responds. Without this check, the result of a commit is trusted. */
  checkConnection?(done: (isReachable: boolean) => void): void;
}

/**
 * A SCORM session that resends its data until the LMS has it.
 *
 * Moodle reports a successful commit while offline, so each commit is followed by a connection check. Its SCORM 1.2 runtime
 * also sends a value only once, even if that request fails. To resend a value, we commit a placeholder and then the value.
 */
export class LmsLine {
  /** Who sits here, as the system names him. */
  readonly learner: string;
  /** What it has kept from the visit before. */
  readonly kept: string;
  /** False in review, browse and no-credit modes, in which nothing is reported. */
  readonly isGraded: boolean;
  /** The result that the LMS had at launch. */
  readonly recorded: Standing;
  /** Whether the LMS has accepted any commit in this session. */
  hasCommitted = false;
  /** Whether it has everything that was sent. */
  hasArrived = true;
  /** Whether it has taken the kept text. */
  isKept = true;
  private readonly api: ScormApi;
  private readonly names: Dialect;
  private readonly host: Host;
  private readonly begunAt: number;
  /** The highest grade reported in this attempt. */
  grade: number;
  private last: { readonly standing: Standing; readonly text: string } | null = null;
  private isPassed: boolean;
  private readonly values = new Map<string, string>();
  /** Elements that have changed since the last confirmed commit. */
  private readonly unconfirmed = new Set<string>();
  private needsResend = false;
  private pendingChecks = 0;
  private isClosed = false;
  private failures = 0;
  private stopWaiting = () => {};

  private constructor(api: ScormApi, names: Dialect, host: Host) {
    this.api = api;
    this.names = names;
    this.host = host;
    this.begunAt = host.now();
    this.learner = this.call(names.get, names.learner);
    const isFirst = names.entry !== null && this.call(names.get, names.entry) === 'ab-initio';
    this.kept = isFirst ? '' : this.call(names.get, names.kept);
    const isUnscored = isFirst || (names.entry !== null && readKept(this.kept).isUnscored);
    this.grade = isUnscored ? 0 : Number(this.call(names.get, names.grade)) || 0;
    const status = this.call(names.get, names.status);
    this.isPassed = status === 'passed';
    this.recorded = {
      grade: this.grade,
      status: status === 'passed' || status === 'failed' ? status : 'incomplete',
    };
    this.values.set(names.status, status);
    if (this.grade > 0) this.values.set(names.grade, String(this.grade));
    this.isGraded =
      !['review', 'browse'].includes(this.call(names.get, names.mode)) &&
      this.call(names.get, names.credit) !== 'no-credit';
  }

  /** Finds the system and says good day; null where there is none, or none that answers. */
  static open(page: Window, version: ScormVersion, host: Host): LmsLine | null {
    const names = dialects[version];
    const api = findApi(page, names.api);
    if (api === null) return null;
    const isOpen =
      callApi(api, names.start, ['']) === 'true' ||
      // A page that was loaded anew finds it started already. After a goodbye some only seem to take things.
      ((Reflect.get(api, ENDED) as unknown) !== true && callApi(api, names.set, names.stay) === 'true');
    return isOpen ? new LmsLine(api, names, host) : null;
  }

  /** How long the kept text may be. */
  get limit(): number {
    // The placeholder is one character longer.
    return this.names.limit - 1;
  }

  /** Whether a new score or status is waiting for its connection check. */
  get isSending(): boolean {
    return this.unconfirmed.has(this.names.grade) || this.unconfirmed.has(this.names.status);
  }

  /** Sends how far somebody has come, and what is to be kept. */
  send(standing: Standing, text: string): void {
    if (!this.isGraded) return;
    this.isPassed ||= standing.status === 'passed';
    this.grade = Math.max(this.grade, standing.grade);
    this.last = { standing: { grade: this.grade, status: this.isPassed ? 'passed' : standing.status }, text };
    this.offer();
  }

  /** Tries again at once what has not arrived. */
  tryAgain(): void {
    if (!this.hasArrived) this.offer();
  }

  /** Says goodbye. Nothing can be sent afterwards. */
  close(): void {
    this.stopWaiting();
    this.isClosed = true;
    if (this.last !== null) this.write(this.last);
    else this.preserveAttempt();
    this.call(this.names.end, '');
    Reflect.set(this.api, ENDED, true);
  }

  /** Keeps the LMS from completing or discarding the attempt when a session ends without having reported anything. */
  private preserveAttempt(): void {
    if (this.values.get(this.names.status) === 'not attempted') this.set(this.names.status, 'browsed');
    if (this.kept !== '') this.set(...this.names.stay);
  }

  private offer(): void {
    if (this.last === null || this.isClosed) return;
    this.stopWaiting();
    if (!this.write(this.last)) this.retryLater();
    else this.commit(() => (this.needsResend ? this.resend() : this.confirm()));
    this.host.onNews();
  }

  /** Calls `onDelivered` if the commit succeeds, unless another commit is still being checked. */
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
      this.host.onNews();
    };
    if (this.host.checkConnection === undefined) done(true);
    else this.host.checkConnection(done);
  }

  private confirm(): void {
    this.unconfirmed.clear();
    this.hasArrived = true;
    this.failures = 0;
  }

  private resend(): void {
    this.needsResend = false;
    for (const [name, placeholder] of Object.entries(this.names.placeholders))
      if (this.unconfirmed.has(name))
        this.call(this.names.set, name, placeholder(this.values.get(name) ?? ''));
    // A hidden tab commits asynchronously, so wait for a round trip before the real values follow.
    this.commit(() => this.offer());
  }

  private retryLater(): void {
    const wait = TRY_AGAIN_MS[Math.min(this.failures, TRY_AGAIN_MS.length - 1)] ?? 0;
    this.failures += 1;
    this.hasArrived = false;
    this.needsResend = true;
    this.stopWaiting();
    this.stopWaiting = this.host.later(wait, () => this.offer());
  }

  /** Sets all elements. Returns whether the LMS accepted the result. */
  private write({ standing, text }: { readonly standing: Standing; readonly text: string }): boolean {
    const values = this.names.standing(standing, this.host.now() - this.begunAt);
    const accepted = [...Object.entries(values), this.names.stay].map(([name, value]) =>
      this.set(name, value),
    );
    this.isKept = this.set(this.names.kept, text);
    return accepted.every(Boolean);
  }

  private set(name: string, value: string): boolean {
    if (this.values.get(name) !== value) this.unconfirmed.add(name);
    this.values.set(name, value);
    return this.call(this.names.set, name, value) === 'true';
  }

  private call(name: string, ...words: readonly string[]): string {
    return callApi(this.api, name, words);
  }
}

/** The page with the API may be gone already. */
function callApi(api: ScormApi, name: string, words: readonly string[]): string {
  try {
    return String(api[name]?.(...words) ?? '');
  } catch {
    return '';
  }
}
