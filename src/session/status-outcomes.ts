import type { DomainEvent, StatusUpdate, World } from '#domain';
import { eventsSinceRunStart } from '#domain/selectors';
import { minutes, ms, type SimTime, serializeCanonical } from '#kernel';

type Status = StatusUpdate['status'];

const ESTIMATE_MINUTES: Readonly<Partial<Record<Status, number>>> = {
  within2: 2,
  within5: 5,
  within10: 10,
  within30: 30,
};
/** An estimate was padded if service returned in a third of the time, and at least this much earlier. */
const PADDING_MS = minutes(5);
/** How long the manager needs to check an answer that is given after the shift has ended. */
const CHECK_MS = minutes(1);

/** Whether a status update came true, and when the manager found out. */
export interface StatusOutcome {
  readonly update: StatusUpdate;
  readonly at: SimTime;
  readonly outcome:
    | 'estimateKept'
    | 'estimatePadded'
    | 'estimateMissed'
    | 'wasProtected'
    | 'wasNotProtected'
    | 'warningJustified'
    | 'warningNeedless'
    | 'faultIdentified'
    | 'faultMistaken';
  /** The promised time, or 0 if the update is not an estimate. */
  readonly minutes: number;
}

type ShiftState = Pick<World, 'events' | 'now'> & {
  readonly goal: Pick<World['goal'], 'incident' | 'deadlineMs'>;
};

type Result = Pick<StatusOutcome, 'outcome' | 'at'>;

function checkEstimate({ at }: StatusUpdate, promisedMs: number, restoredAt: number): Result {
  const takenMs = restoredAt - at;
  if (takenMs > promisedMs) return { outcome: 'estimateMissed', at: ms(at + promisedMs) };
  const isPadded = takenMs <= promisedMs / 3 && promisedMs - takenMs >= PADDING_MS;
  return { outcome: isPadded ? 'estimatePadded' : 'estimateKept', at: ms(restoredAt) };
}

/**
 * An estimate is settled when service returns or the time is up. Any other answer is settled only after the
 * next outage or the shift, so that the manager's reaction cannot replace a diagnosis.
 */
function checkUpdate(
  update: StatusUpdate,
  events: readonly DomainEvent[],
  deadlineMs: number,
): Result | undefined {
  const { status, at, affected, wasAtRisk } = update;
  const restoredAt = events.find((event) => event.type === 'users.restored' && event.at > at)?.at ?? Infinity;
  const promised = ESTIMATE_MINUTES[status];
  if (promised !== undefined)
    return affected === 0 ? undefined : checkEstimate(update, minutes(promised), restoredAt);
  const endsAt = ms(Math.max(deadlineMs, at + CHECK_MS));
  const testedAt = ms(Math.min(restoredAt, endsAt));
  if (status === 'protected')
    return { outcome: wasAtRisk ? 'wasNotProtected' : 'wasProtected', at: testedAt };
  if (status === 'exposed')
    return { outcome: wasAtRisk ? 'warningJustified' : 'warningNeedless', at: testedAt };
  const [first, second] = events.flatMap(({ type, cause }) =>
    type === 'users.lost' ? serializeCanonical(cause) : [],
  );
  if (second === undefined || (status !== 'sameFault' && status !== 'newFault')) return undefined;
  const isCorrect = (first === second) === (status === 'sameFault');
  return { outcome: isCorrect ? 'faultIdentified' : 'faultMistaken', at: endsAt };
}

/** Lists what has come of the status updates that made a claim. It has no effect on the score. */
export function listStatusOutcomes({ events: all, now, goal }: ShiftState): readonly StatusOutcome[] {
  const updates = goal.incident?.updates ?? [];
  const events = updates.length === 0 ? [] : eventsSinceRunStart(all);
  return updates.flatMap((update) => {
    const result = checkUpdate(update, events, goal.deadlineMs);
    return result === undefined || result.at > now
      ? []
      : { ...result, update, minutes: ESTIMATE_MINUTES[update.status] ?? 0 };
  });
}
