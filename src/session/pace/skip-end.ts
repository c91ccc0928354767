import { type Cause, type DomainEvent, isBackgroundEvent, isTraineeCause, type World } from '#domain';
import { listNeglectedServices, listWork } from '#domain/selectors';
import { minutes, ms, seconds } from '#kernel';
import { isFailureEvent } from '../failures.ts';
import { findFirstOccurrence, isSameCause } from '../repeated-events.ts';
import type { Frame } from '../session-types.ts';
import {
  getTimeLimit,
  hasOutage,
  isAutomaticRecovery,
  isShortWork,
  needsOnlyTime,
} from './automatic-pace.ts';
import { SHORT_SKIP_MS, type SkipDestination, type SkipPlan } from './skip-plan.ts';

/** A message that asks the trainee for a decision. */
export interface Alert {
  /** The time of the message, which can be later than its event. */
  readonly at: number;
  readonly event: DomainEvent;
  /** Whether someone waits for an answer, so that a skip ends even if it expected the event. */
  readonly isQuestion?: boolean;
}

/** What the trainee's screen shows, which determines where a step or a skip stops. */
export interface VisibleStops {
  /** Whether a change is visible. If this is absent, the level hides nothing. */
  readonly endsStep?: ((before: World, after: World) => boolean) | undefined;
  /** Lists the alerts, including those that will arrive unless something changes. */
  readonly listAlerts?: ((world: World) => readonly Alert[]) | undefined;
}

/** A skip ends at its `destination`, at something that needs a `decision`, or at its `limit` without either. */
export type SkipEnd = 'destination' | 'decision' | 'limit';

/** A skip in progress. */
export interface Skip {
  readonly plan: SkipPlan;
  readonly start: World;
  readonly stops: VisibleStops;
}

/** The stages of a failover or restart. They are part of the wait for that work. */
const STAGES =
  /^(computer|service|node|regroup|quorum|link|interface|network|group|resource|exchange|users|mail|risk|fault)\./;
/** A year's review, the last window for a change, and a proposal interrupt any skip. */
const QUESTIONS = /^(year\.(reviewOpened|lastWindow|proposed|requestRevised|workFailed)|shift\.proposed)$/;
/** News that gives the trainee something to do, unless they are waiting for something else. */
const NEWS =
  /^(objective\.met|year\.(outsideFailureEnded|workEnded)|ups\.powerRestored|site\.restored|node\.quarantineEnded)$/;

/** A skip continues past a failure that affects nobody if its message arrives within this time. */
const ALERT_DELAY_MS = minutes(1);

/** Stages of one failure that are at most this far apart are one piece of news, as when two groups fail. */
const SAME_NEWS_MS = seconds(1);

const isWait = ({ kind }: SkipDestination): boolean =>
  kind === 'work' || kind === 'recovery' || kind === 'outsideFailure';

/** Whether an event is a stage of what the trainee chose to wait for. */
function isExpected(
  { plan: { destination }, start, stops }: Skip,
  { type, cause, at }: DomainEvent,
): boolean {
  // A power or site failure has many consequences, and only a further outage needs a decision.
  if (destination.kind === 'outsideFailure') return type !== 'users.lost';
  if (!STAGES.test(type)) return false;
  // Failures that coincide share one regroup, so its stages can have the cause of either.
  if (destination.kind === 'recovery' && type !== 'users.lost') return true;
  // A colleague's steps need no response, and their report is a message.
  if (destination.kind === 'work' && destination.work.kind === 'colleague' && isTraineeCause(cause))
    return true;
  // A fault that the trainee knows can repeat its symptoms while they wait for its repair.
  const isCoveredBy = (alert: Alert) =>
    alert.at <= start.now &&
    (at - alert.at <= SAME_NEWS_MS || (destination.kind === 'work' && alert.event.cause.kind === 'fault'));
  const alerts = type === 'users.lost' ? [] : (stops.listAlerts?.(start) ?? []);
  const known: readonly Cause[] = [
    ...(destination.kind === 'work' ? [destination.work.cause] : []),
    ...(isWait(destination) || isAutomaticRecovery(start)
      ? Object.values(start.ledger.open).map((outage) => outage.cause)
      : []),
    ...alerts.filter(isCoveredBy).map(({ event }) => event.cause),
  ];
  return known.some((one) => isSameCause(one, cause));
}

const listNewAlertTimes = (skip: Skip, world: World): readonly number[] =>
  (skip.stops.listAlerts?.(world) ?? []).flatMap(({ at, event, isQuestion }) =>
    at > skip.start.now && (isQuestion || !isExpected(skip, { ...event, at: ms(at) })) ? at : [],
  );

function needsDecision(skip: Skip, before: World, { world, events }: Frame): boolean {
  const { plan, stops } = skip;
  if (events.some(({ type }) => QUESTIONS.test(type) || (!isWait(plan.destination) && NEWS.test(type))))
    return true;
  const nextAlertAt = Math.min(...listNewAlertTimes(skip, world));
  if (nextAlertAt <= world.now) return true;
  const isNew = (event: DomainEvent) => findFirstOccurrence(world.events, event).at > skip.start.now;
  const failures = events.filter(
    (event) => isFailureEvent(event) && !isExpected(skip, event) && isNew(event),
  );
  if (failures.some(({ type }) => type === 'users.lost')) return true;
  // The pager of a year reports everything that matters, but not the same failed backup every night.
  const isLeftToPager = world.year !== undefined || nextAlertAt <= world.now + ALERT_DELAY_MS;
  if (failures.length > 0 && !isLeftToPager && (stops.endsStep?.(before, world) ?? true)) return true;
  if (plan.destination.kind === 'outsideFailure') return false;
  const neglected = listNeglectedServices(skip.start);
  return listNeglectedServices(world).some((service) => !neglected.includes(service));
}

function hasArrived({ plan: { destination, until }, start }: Skip, world: World): boolean {
  if (destination.kind === 'alert') return false;
  if (destination.kind !== 'work') return hasOutage(start) ? !hasOutage(world) : world.now >= until;
  const { id, cause } = destination.work;
  return (
    !isAutomaticRecovery(world) &&
    !listWork(world).some(
      (one) => one.id === id || (isShortWork(world, one) && isSameCause(one.cause, cause)),
    )
  );
}

/** Whether the trainee has work to do, and nothing will happen unless they do it. */
function isUneventful(world: World): boolean {
  if (world.year !== undefined || world.goal.objectives.length === 0 || needsOnlyTime(world)) return false;
  return world.queue.every(
    (item) =>
      item.at >= getTimeLimit(world) ||
      (isBackgroundEvent(world, item) && !isTraineeCause(item.cause as Cause)),
  );
}

/** Returns the time to which a skip can advance from this state, if no event intervenes. */
export function getSkipTarget(skip: Skip, world: World): number {
  const { plan, start } = skip;
  const alerts = listNewAlertTimes(skip, world).filter((at) => at > world.now);
  if (plan.destination.kind !== 'alert' || alerts.length > 0 || !isUneventful(world))
    return Math.min(plan.until, ...alerts);
  // The time of the last event can be a hidden fact, so the skip continues to a round length.
  const units = Math.max(1, Math.ceil((world.now - start.now) / SHORT_SKIP_MS));
  return Math.min(plan.until, start.now + units * SHORT_SKIP_MS);
}

/** Says why a skip ends at this frame, or returns null if it continues. `before` is the previous frame's world. */
export function findSkipEnd(skip: Skip, before: World, frame: Frame): SkipEnd | null {
  const { world, events } = frame;
  if (skip.plan.destination.kind === 'timeLapse') {
    if (events.some(({ type }) => type === 'users.lost' || type === 'volume.nearlyFull')) return 'decision';
    return world.now >= skip.plan.until ? 'destination' : null;
  }
  if (hasArrived(skip, world)) return 'destination';
  if (needsDecision(skip, before, frame)) return 'decision';
  return world.now >= getSkipTarget(skip, world) ? 'limit' : null;
}
