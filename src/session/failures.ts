import type { DomainEvent, DomainEventType } from '#domain';

/** Events that are failures regardless of their cause. */
const neverMeant: ReadonlySet<DomainEventType> = new Set<DomainEventType>([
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
const unlessOrdered: ReadonlySet<DomainEventType> = new Set<DomainEventType>([
  'users.lost',
  'mail.waits',
  'computer.died',
  'node.removed',
  'node.poisoned',
]);

/** Further events from the same failure are suppressed within this period of simulated time. */
const QUIET_MS = 120_000;

/** Whether an event is an unintended malfunction, or a warning or error caused by a fault. */
export function isFailure(event: DomainEvent): boolean {
  if (neverMeant.has(event.type)) return true;
  const ordered = event.cause.kind === 'command' && event.cause.actor.startsWith('trainee');
  if (unlessOrdered.has(event.type)) return !ordered;
  return event.cause.kind === 'fault' && (event.severity === 'warning' || event.severity === 'error');
}

/** Detects new failures. It does not modify the run, and its state is not saved. */
export interface FailureWatch {
  /** Returns an unreported failure from these events, or null. Outages take priority. */
  findNewFailure(events: readonly DomainEvent[]): DomainEvent | null;
}

/** Creates a detector that reports each failure once, and again if it causes an outage. */
export function watchFailures(): FailureWatch {
  const heard = new Map<string, number>();
  return {
    findNewFailure(events) {
      const news = events.filter(isFailure).filter((event) => {
        const key = keyOf(event);
        const before = heard.get(key);
        heard.set(key, event.at);
        return before === undefined || event.at - before > QUIET_MS;
      });
      return news.find(costsMail) ?? news[0] ?? null;
    },
  };
}

const costsMail = ({ type }: DomainEvent): boolean => type === 'users.lost';

/** Returns the deduplication key. Events with the same root cause belong to the same failure. */
function keyOf(event: DomainEvent): string {
  const { cause } = event;
  const begun = cause.kind === 'fault' ? cause.fault : cause.kind === 'command' ? String(cause.seq) : '';
  return `${cause.kind}:${begun}:${costsMail(event) ? event.subject : ''}`;
}
