import type { Overview } from '../overview.ts';
import type { ClassStore, DeskState } from '../store/class-store.ts';
import { describeError } from './call-platform.ts';
import type { LtiSeat, LtiStore } from './lti-store.ts';
import { type PlatformLine, ScoreError } from './platform-line.ts';
import { keyOf, takesGradesAt } from './platforms.ts';
import { newestResult, scoreOf } from './result.ts';
import { scoreMessage } from './score-message.ts';

/** How often to check for new results. */
const LOOK_MS = 2000;
/** The initial and maximum retry delays after a failure. */
const AGAIN_MS = { first: 5000, longest: 3_600_000 };
/** Statuses with which a platform rejects one particular grade. */
const REJECTED = [400, 403, 404, 409, 410, 422];
/** Some rejections are temporary, such as an unpublished assignment. After these retries, only a launch triggers another. */
const REJECTION_RETRY_MS = [5000, 600_000, 86_400_000];
const NEVER = Number.MAX_SAFE_INTEGER;

interface Pause {
  readonly until: number;
  readonly waitMs: number;
}

/**
 * Sends grades to LTI platforms. The database holds each seat's latest result and the last one that the
 * platform accepted. Delivery is retried until the two match, even across restarts.
 */
export class GradeReturn {
  private readonly lines: ReadonlyMap<string, PlatformLine>;
  private readonly store: ClassStore;
  private readonly lti: LtiStore;
  private readonly overview: Overview;
  private readonly tell: (text: string) => void;
  /** Keyed by platform, or by seat if the failure affects only one learner. */
  private readonly pauses = new Map<string, Pause>();
  private readonly timer: ReturnType<typeof setInterval>;
  private looking: Promise<void> | null = null;

  constructor(
    lines: readonly PlatformLine[],
    parts: { readonly store: ClassStore; readonly lti: LtiStore; readonly overview: Overview },
    tell: (text: string) => void,
  ) {
    this.lines = new Map(lines.map((line) => [keyOf(line.platform), line]));
    this.store = parts.store;
    this.lti = parts.lti;
    this.overview = parts.overview;
    this.tell = tell;
    this.timer = setInterval(() => {
      this.looking ??= this.look()
        // Results that could not be read or verified are retried at the next poll.
        .catch((error) =>
          tell(`Grades could not be processed: ${describeError(error)}. They will be retried.`),
        )
        .finally(() => {
          this.looking = null;
        });
    }, LOOK_MS);
  }

  async close(): Promise<void> {
    clearInterval(this.timer);
    await this.looking;
  }

  /** Clears all retry delays, because an instructor may have just corrected the configuration. */
  retryNow(): void {
    this.pauses.clear();
  }

  private async look(): Promise<void> {
    const waiting = new Map<string, LtiSeat[]>();
    for (const stored of await this.lti.news()) {
      const seat = await this.updateResult(stored).catch(() => stored);
      if (seat.result === seat.sent || seat.retryAt > Date.now()) continue;
      waiting.set(seat.platform, [...(waiting.get(seat.platform) ?? []), seat]);
    }
    // Send in parallel, so that an unresponsive platform does not delay the others.
    await Promise.all([...waiting].map(([platform, seats]) => this.sendAll(platform, seats)));
  }

  /** Stores the seat's latest result. The learner may have finished a run and started another since the last poll. */
  private async updateResult(stored: LtiSeat): Promise<LtiSeat> {
    const { seat: id, state, seen } = stored;
    if (seen === state && stored.submittedAt > 0) return stored;
    const seat = await this.store.seatBy('id', id);
    if (seat === null) return stored;
    const newest = JSON.parse(state) as DeskState;
    const from = seen === '' ? 1 : (JSON.parse(seen) as DeskState).attempt;
    let updated = { ...stored, submittedAt: stored.submittedAt || newest.heard };
    for (const one of [...(await this.store.pastStates(id, from, newest.attempt)), newest]) {
      const result = newestResult(updated.result, await this.overview.grade(seat, one));
      if (result !== updated.result)
        updated = { ...updated, result, submittedAt: one.heard, rejections: 0, retryAt: 0 };
    }
    await this.lti.keepResult(id, state, updated.result, updated.submittedAt);
    return updated;
  }

  private async sendAll(platform: string, seats: readonly LtiSeat[]): Promise<void> {
    const line = this.lines.get(platform);
    if (line === undefined) return;
    for (const seat of seats) {
      if (this.isPaused(platform)) return;
      if (!this.isPaused(seat.seat)) await this.send(line, seat);
    }
  }

  private async send(line: PlatformLine, seat: LtiSeat): Promise<void> {
    const { lineItem, learner, result, submittedAt } = seat;
    if (!takesGradesAt(line.platform, lineItem))
      return this.pause(seat.seat, line, `"grades" in lti.json must allow ${lineItem.slice(0, 200)}`);
    try {
      await line.sendScore(
        lineItem,
        scoreMessage(line.platform, learner, scoreOf(result), submittedAt || Date.now()),
      );
    } catch (error) {
      const status = error instanceof ScoreError ? error.status : 0;
      if (REJECTED.includes(status)) return this.reject(line, seat, describeError(error));
      // Moodle answers 500 for a locked grade, which must not hold up other learners.
      return this.pause(status === 500 ? seat.seat : seat.platform, line, describeError(error));
    }
    await this.lti.keepSent(seat.seat, result, lineItem);
    this.pauses.delete(seat.platform);
    this.pauses.delete(seat.seat);
  }

  private async reject({ platform }: PlatformLine, seat: LtiSeat, reason: string): Promise<void> {
    const delayMs = REJECTION_RETRY_MS[seat.rejections];
    await this.lti.keepRejection(seat, delayMs === undefined ? NEVER : Date.now() + delayMs);
    const next =
      delayMs === undefined ? 'To send it again, fix the cause and open the link' : 'It will be retried';
    this.tell(
      `${platform.issuer} rejected the grade for user ${JSON.stringify(seat.learner)}: ${reason}. ${next}.`,
    );
  }

  private isPaused(name: string): boolean {
    return (this.pauses.get(name)?.until ?? 0) > Date.now();
  }

  private pause(name: string, { platform }: PlatformLine, reason: string): void {
    const before = this.pauses.get(name);
    const waitMs = Math.min((before?.waitMs ?? AGAIN_MS.first / 2) * 2, AGAIN_MS.longest);
    this.pauses.set(name, { until: Date.now() + waitMs, waitMs });
    this.tell(`A grade could not be sent to ${platform.issuer}: ${reason}. It will be retried.`);
  }
}
