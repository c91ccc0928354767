import { isLabSeat } from '../class-kinds.ts';
import { describeError } from './call-platform.ts';
import { type LtiClient, ScoreRequestError } from './lti-client.ts';
import type { LtiContext } from './lti-context.ts';
import type { LtiSeat } from './lti-store.ts';
import { getRegistrationId, isAllowedGradeUrl } from './platforms.ts';
import { parseStoredScore } from './result.ts';
import { buildScoreRequestBody } from './score-message.ts';
import { isScoreCurrent, updateScore } from './score-updates.ts';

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
  private readonly context: LtiContext;
  /** Retry delays after failed deliveries, by platform, or by seat if only one learner is affected. */
  private readonly pauses = new Map<string, Pause>();
  private readonly timer: ReturnType<typeof setInterval>;
  /** The seats whose scores are being computed in the background. */
  private readonly evaluating = new Set<string>();
  private polling: Promise<void> | null = null;

  constructor(context: LtiContext) {
    this.context = context;
    this.timer = setInterval(() => {
      this.polling ??= this.poll()
        // Results that could not be read or verified are retried at the next poll.
        .catch((error) =>
          context.warn(`Grades could not be processed: ${describeError(error)}. They will be retried.`),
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
    for (const stored of await this.context.lti.listPendingSeats()) {
      const seat = await this.update(stored).catch(() => stored);
      if (seat === null || seat.result === seat.sent || seat.retryAt > Date.now()) continue;
      waiting.set(seat.platform, [...(waiting.get(seat.platform) ?? []), seat]);
    }
    if (waiting.size === 0) return;
    const clients = await this.context.platforms.clients();
    // Send in parallel, so that an unresponsive platform does not delay the others.
    await Promise.all(
      clients.map((client) => this.sendAll(client, waiting.get(getRegistrationId(client.platform)) ?? [])),
    );
  }

  /**
   * Returns the seat with its current score. A challenge's score is computed in the background and sent after a
   * later poll, so that an evaluation does not hold up other learners' grades.
   */
  private async update(stored: LtiSeat): Promise<LtiSeat | null> {
    if (this.evaluating.has(stored.seat)) return null;
    if (isScoreCurrent(stored)) return stored;
    const seat = await this.context.services.store.seatBy('id', stored.seat);
    if (seat === null) return stored;
    const updating = updateScore(this.context, seat, stored);
    if (!isLabSeat(seat) || !seat.class.isChallenge) return updating;
    this.evaluating.add(seat.id);
    // After a failure, the score is still out of date, so the next poll tries again.
    void updating.catch(() => {}).finally(() => this.evaluating.delete(seat.id));
    return stored;
  }

  private async sendAll(client: LtiClient, seats: readonly LtiSeat[]): Promise<void> {
    for (const seat of seats) {
      if (this.isPaused(seat.platform)) return;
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
    await this.context.lti.markSent(seat.seat, result, lineItem);
    this.pauses.delete(seat.platform);
    this.pauses.delete(seat.seat);
  }

  private async reject({ platform }: LtiClient, seat: LtiSeat, reason: string): Promise<void> {
    const delayMs = REJECTION_RETRY_MS[seat.rejections];
    await this.context.lti.recordRejection(seat, delayMs === undefined ? NEVER : Date.now() + delayMs);
    const next =
      delayMs === undefined ? 'To send it again, fix the cause and open the link' : 'It will be retried';
    this.context.warn(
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
    this.context.warn(`A grade could not be sent to ${platform.issuer}: ${reason}. It will be retried.`);
  }
}
