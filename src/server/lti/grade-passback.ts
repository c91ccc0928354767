import type { ClassOverviewService } from '../overview.ts';
import type { ClassStore, ReportedDeskState } from '../store/class-store.ts';
import { describeError } from './call-platform.ts';
import { type LtiClient, ScoreRequestError } from './lti-client.ts';
import type { LtiSeat, LtiStore } from './lti-store.ts';
import { getRegistrationId, isAllowedGradeUrl } from './platforms.ts';
import { computeScoreToReport, parseStoredScore } from './result.ts';
import { buildScoreRequestBody } from './score-message.ts';

/** How often to check for new results. */
const POLL_MS = 2000;
/** The initial and maximum retry delays after a failure. */
const RETRY_MS = { first: 5000, longest: 3_600_000 };
/** The HTTP statuses with which a platform rejects one particular grade. */
const REJECTED = [400, 403, 404, 409, 410, 422];
/**
 * The delays before resending a rejected grade. Some rejections are temporary, such as an unpublished
 * assignment. After these retries, only a launch or a new result triggers another.
 */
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
export class GradePassback {
  private readonly clients: ReadonlyMap<string, LtiClient>;
  private readonly store: ClassStore;
  private readonly lti: LtiStore;
  private readonly overview: ClassOverviewService;
  private readonly warn: (text: string) => void;
  /** Retry delays after failed deliveries, by platform, or by seat if only one learner is affected. */
  private readonly pauses = new Map<string, Pause>();
  private readonly timer: ReturnType<typeof setInterval>;
  private polling: Promise<void> | null = null;

  constructor(
    clients: readonly LtiClient[],
    parts: { readonly store: ClassStore; readonly lti: LtiStore; readonly overview: ClassOverviewService },
    warn: (text: string) => void,
  ) {
    this.clients = new Map(clients.map((client) => [getRegistrationId(client.platform), client]));
    this.store = parts.store;
    this.lti = parts.lti;
    this.overview = parts.overview;
    this.warn = warn;
    this.timer = setInterval(() => {
      this.polling ??= this.poll()
        // Results that could not be read or verified are retried at the next poll.
        .catch((error) =>
          warn(`Grades could not be processed: ${describeError(error)}. They will be retried.`),
        )
        .finally(() => {
          this.polling = null;
        });
    }, POLL_MS);
  }

  async close(): Promise<void> {
    clearInterval(this.timer);
    await this.polling;
  }

  /** Ends the pauses after failed deliveries, because an instructor may have just fixed the configuration. */
  retryNow(): void {
    this.pauses.clear();
  }

  private async poll(): Promise<void> {
    const waiting = new Map<string, LtiSeat[]>();
    for (const stored of await this.lti.listPendingSeats()) {
      const seat = await this.updateResult(stored).catch(() => stored);
      if (seat.result === seat.sent || seat.retryAt > Date.now()) continue;
      waiting.set(seat.platform, [...(waiting.get(seat.platform) ?? []), seat]);
    }
    // Send in parallel, so that an unresponsive platform does not delay the others.
    await Promise.all([...waiting].map(([platform, seats]) => this.sendAll(platform, seats)));
  }

  /** Computes and stores the seat's latest score, including runs that have ended since the last poll. */
  private async updateResult(stored: LtiSeat): Promise<LtiSeat> {
    const { seat: id, state, seen } = stored;
    if (seen === state && stored.submittedAt > 0) return stored;
    const seat = await this.store.seatBy('id', id);
    if (seat === null) return stored;
    const newest = JSON.parse(state) as ReportedDeskState;
    const from = seen === '' ? 1 : (JSON.parse(seen) as ReportedDeskState).attempt;
    let updated = { ...stored, submittedAt: stored.submittedAt || newest.heard };
    for (const one of [...(await this.store.pastStates(id, from, newest.attempt)), newest]) {
      const result = computeScoreToReport(updated.result, await this.overview.grade(seat, one));
      if (result !== updated.result)
        updated = { ...updated, result, submittedAt: one.heard, rejections: 0, retryAt: 0 };
    }
    await this.lti.saveResult(id, state, updated.result, updated.submittedAt);
    return updated;
  }

  private async sendAll(platform: string, seats: readonly LtiSeat[]): Promise<void> {
    const client = this.clients.get(platform);
    if (client === undefined) return;
    for (const seat of seats) {
      if (this.isPaused(platform)) return;
      if (!this.isPaused(seat.seat)) await this.send(client, seat);
    }
  }

  private async send(client: LtiClient, seat: LtiSeat): Promise<void> {
    const { lineItem, learner, result, submittedAt } = seat;
    if (!isAllowedGradeUrl(client.platform, lineItem))
      return this.pause(seat.seat, client, `"grades" in lti.json must allow ${lineItem.slice(0, 200)}`);
    try {
      await client.sendScore(
        lineItem,
        buildScoreRequestBody(client.platform, learner, parseStoredScore(result), submittedAt || Date.now()),
      );
    } catch (error) {
      const status = error instanceof ScoreRequestError ? error.status : 0;
      if (REJECTED.includes(status)) return this.reject(client, seat, describeError(error));
      // Moodle answers 500 for a locked grade, which must not hold up other learners.
      return this.pause(status === 500 ? seat.seat : seat.platform, client, describeError(error));
    }
    await this.lti.markSent(seat.seat, result, lineItem);
    this.pauses.delete(seat.platform);
    this.pauses.delete(seat.seat);
  }

  private async reject({ platform }: LtiClient, seat: LtiSeat, reason: string): Promise<void> {
    const delayMs = REJECTION_RETRY_MS[seat.rejections];
    await this.lti.recordRejection(seat, delayMs === undefined ? NEVER : Date.now() + delayMs);
    const next =
      delayMs === undefined ? 'To send it again, fix the cause and open the link' : 'It will be retried';
    this.warn(
      `${platform.issuer} rejected the grade for user ${JSON.stringify(seat.learner)}: ${reason}. ${next}.`,
    );
  }

  private isPaused(name: string): boolean {
    return (this.pauses.get(name)?.until ?? 0) > Date.now();
  }

  private pause(name: string, { platform }: LtiClient, reason: string): void {
    const before = this.pauses.get(name);
    const waitMs = Math.min((before?.waitMs ?? RETRY_MS.first / 2) * 2, RETRY_MS.longest);
    this.pauses.set(name, { until: Date.now() + waitMs, waitMs });
    this.warn(`A grade could not be sent to ${platform.issuer}: ${reason}. It will be retried.`);
  }
}
