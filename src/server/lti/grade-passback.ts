import { type DeliveryProblem, getLabActivity } from '#classroom';
import { DAY_MS } from '#kernel';
import { isLabSeat } from '../classes/class-kinds.ts';
import { describeError } from './call-platform.ts';
import { type LtiClient, ScoreRequestError } from './lti-client.ts';
import type { LtiContext } from './lti-context.ts';
import type { LtiSeat } from './lti-store.ts';
import { getRegistrationId, isAllowedGradeUrl } from './platforms.ts';
import { parseStoredScore } from './result.ts';
import { buildScoreRequestBody } from './score-message.ts';
import { isScoreCurrent, updateScore } from './score-updates.ts';

/** Published to make every server end its pauses, because an instructor may have just fixed their cause. */
export const RETRY_MESSAGE = 'retryGrades';

/** How often to check for new results. */
const POLL_MS = 2000;
/** The least pause after a check, because Moodle rejects a second score within the same second. */
const MIN_PAUSE_MS = 1000;
/** The initial and maximum retry delays after a failure. */
const RETRY_MS = { first: 5000, longest: 3_600_000 };
/** The HTTP statuses with which a platform rejects one particular grade. */
const REJECTED = [400, 403, 404, 409, 410, 422];
/** Among other things, Canvas answers with this status if the learner has no attempt left. */
const UNPROCESSABLE = 422;
/**
 * The delays before resending a rejected grade. Some rejections are temporary, such as an unpublished
 * assignment. After these retries, only a launch, a new result or the instructor triggers another.
 */
const REJECTION_RETRY_MS = [5000, 600_000, DAY_MS];
const NEVER = Number.MAX_SAFE_INTEGER;
const UNREGISTERED: DeliveryProblem = { kind: 'unregistered', detail: '' };

interface Pause {
  readonly until: number;
  readonly waitMs: number;
  readonly problem: DeliveryProblem;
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
  private polledAt = 0;

  constructor(context: LtiContext) {
    this.context = context;
    context.services.store.database.subscribe((message) => {
      if (message === RETRY_MESSAGE) this.pauses.clear();
    });
    this.timer = setInterval(() => {
      if (Math.abs(Date.now() - this.polledAt) < MIN_PAUSE_MS) return;
      this.polling ??= this.poll()
        // Results that could not be read or verified are retried at the next poll.
        .catch((error) =>
          context.warn(`Grades could not be processed: ${describeError(error)}. They will be retried.`),
        )
        .finally(() => {
          this.polling = null;
          this.polledAt = Date.now();
        });
    }, POLL_MS);
  }

  async close(): Promise<void> {
    clearInterval(this.timer);
    await this.polling;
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
    const clientOf = (id: string) => clients.find(({ platform }) => getRegistrationId(platform) === id);
    // Send in parallel, so that an unresponsive platform does not delay the others.
    await Promise.all([...waiting].map(([id, seats]) => this.sendAll(clientOf(id), seats)));
  }

  /**
   * Returns the seat with its current score. The score of a challenge or a year is computed in the background
   * and sent after a later poll, so that it does not hold up other learners' grades.
   */
  private async update(stored: LtiSeat): Promise<LtiSeat | null> {
    if (this.evaluating.has(stored.seat)) return null;
    if (isScoreCurrent(stored)) return stored;
    const seat = await this.context.services.store.seatBy('id', stored.seat);
    if (seat === null) return stored;
    const updating = updateScore(this.context, seat, stored);
    if (!isLabSeat(seat) || !getLabActivity(seat.class).isSlowToVerify) return updating;
    this.evaluating.add(seat.id);
    // After a failure, the score is still out of date, so the next poll tries again.
    void updating.catch(() => {}).finally(() => this.evaluating.delete(seat.id));
    return stored;
  }

  private async sendAll(client: LtiClient | undefined, seats: readonly LtiSeat[]): Promise<void> {
    for (const seat of seats) {
      if (client !== undefined && this.findPause(seat) === undefined) await this.send(client, seat);
      const problem = client === undefined ? UNREGISTERED : this.findPause(seat)?.problem;
      if (problem !== undefined) await this.context.lti.recordProblem(seat, problem);
    }
  }

  private async send(client: LtiClient, seat: LtiSeat): Promise<void> {
    if (!isAllowedGradeUrl(client.platform, seat.lineItem))
      return this.pause(seat.seat, client, { kind: 'gradeHost', detail: seat.lineItem.slice(0, 200) });
    try {
      await postScore(client, seat);
    } catch (error) {
      const [status, detail] = [getStatus(error), describeError(error)];
      if (REJECTED.includes(status)) return this.reject(client, seat, detail);
      // Moodle answers 500 for a locked grade, which must not hold up other learners.
      return this.pause(status === 500 ? seat.seat : seat.platform, client, { kind: 'failed', detail });
    }
    await this.context.lti.markSent(seat);
    this.pauses.delete(seat.platform);
    this.pauses.delete(seat.seat);
  }

  private async reject({ platform }: LtiClient, seat: LtiSeat, reason: string): Promise<void> {
    const delayMs = REJECTION_RETRY_MS[seat.rejections];
    await this.context.lti.recordRejection(
      seat,
      reason,
      delayMs === undefined ? NEVER : Date.now() + delayMs,
    );
    const next =
      delayMs === undefined ? 'To send it again, fix the cause and open the link' : 'It will be retried';
    this.context.warn(
      `${platform.issuer} rejected the grade for user ${JSON.stringify(seat.learner)}: ${reason}. ${next}.`,
    );
  }

  private findPause({ platform, seat }: LtiSeat): Pause | undefined {
    return [platform, seat].map((name) => this.pauses.get(name)).find((one) => one && one.until > Date.now());
  }

  private pause(name: string, { platform }: LtiClient, problem: DeliveryProblem): void {
    const before = this.pauses.get(name);
    const waitMs = Math.min((before?.waitMs ?? RETRY_MS.first / 2) * 2, RETRY_MS.longest);
    this.pauses.set(name, { until: Date.now() + waitMs, waitMs, problem });
    const reason = `${problem.kind === 'gradeHost' ? '"grades" in lti.json must allow ' : ''}${problem.detail}`;
    this.context.warn(`A grade could not be sent to ${platform.issuer}: ${reason}. It will be retried.`);
  }
}

const getStatus = (error: unknown): number => (error instanceof ScoreRequestError ? error.status : 0);

/** Sends a newly finished attempt as a submission, and any other result as a change of the grade. */
async function postScore(client: LtiClient, seat: LtiSeat): Promise<void> {
  const { lineItem, learner, regradeUntil } = seat;
  const [score, submittedAt] = [parseStoredScore(seat.result), seat.submittedAt || Date.now()];
  const post = (isNew: boolean) =>
    client.sendScore(lineItem, buildScoreRequestBody(learner, score, submittedAt, isNew));
  if (score.progress === 'InProgress' || submittedAt <= regradeUntil) return post(false);
  try {
    await post(true);
  } catch (error) {
    // If the response to the first submission was lost, that submission has used up the only attempt.
    if (regradeUntil > 0 || getStatus(error) !== UNPROCESSABLE) throw error;
    await post(false);
  }
}
