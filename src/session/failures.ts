import type { DomainEvent, DomainEventType } from '#domain';

/** Events that are failures regardless of their cause. */
const alwaysFailures: ReadonlySet<DomainEventType> = new Set<DomainEventType>([
  'computer.hung',
  'computer.systemDiskFailed',
  'service.hung',
  'node.couldNotJoinOrForm',
  'node.quorumLost',
  'quorum.lost',
  'resource.failed',
  'group.failed',
  'group.failingOver',
  'job.failed',
]);

/**
 * Events that are failures unless the trainee caused them, for example by moving a group or holding a power
 * button.
 */
const failuresUnlessIntended: ReadonlySet<DomainEventType> = new Set<DomainEventType>([
  'users.lost',
  'mail.waits',
  'computer.died',
  'node.removed',
  'node.poisoned',
]);

/** Further events from the same failure are suppressed within this period of simulated time. */
const DEDUPLICATION_WINDOW_MS = 120_000;

/** Whether an event is an unintended malfunction, or a warning or error caused by a fault. */
export function isFailureEvent(event: DomainEvent): boolean {
  if (alwaysFailures.has(event.type)) return true;
  const isIntended = event.cause.kind === 'command' && event.cause.actor.startsWith('trainee');
  if (failuresUnlessIntended.has(event.type)) return !isIntended;
  return event.cause.kind === 'fault' && (event.severity === 'warning' || event.severity === 'error');
}

/** Detects new failures in a run's events. It does not modify the run, and its state is not saved. */
export interface FailureDetector {
  /** Returns an unreported failure from these events, or null. Outages take priority. */
  findNewFailure(events: readonly DomainEvent[]): DomainEvent | null;
}

/** Creates a detector that reports each failure once, and again if it causes an outage. */
export function createFailureDetector(): FailureDetector {
  const lastSeenAt = new Map<string, number>();
  return {
    findNewFailure(events) {
      const unreported = events.filter(isFailureEvent).filter((event) => {
        const key = keyOf(event);
        const before = lastSeenAt.get(key);
        lastSeenAt.set(key, event.at);
        return before === undefined || event.at - before > DEDUPLICATION_WINDOW_MS;
      });
      return unreported.find(isOutage) ?? unreported[0] ?? null;
    },
  };
}

const isOutage = ({ type }: DomainEvent): boolean => type === 'users.lost';

/** Returns the deduplication key. Events with the same root cause belong to the same failure. */
function keyOf(event: DomainEvent): string {
  const { cause } = event;
  const causeId = cause.kind === 'fault' ? cause.fault : cause.kind === 'command' ? String(cause.seq) : '';
  return `${cause.kind}:${causeId}:${isOutage(event) ? event.subject : ''}`;
}
