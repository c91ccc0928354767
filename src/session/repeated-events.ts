import type { Cause, DomainEvent, DomainEventType } from '#domain';
import { hours, serializeCanonical } from '#kernel';

/** Pairs of events about one subject, each of which ends the state that the other reports. */
const opposites: readonly (readonly [DomainEventType, DomainEventType])[] = [
  ['users.lost', 'users.restored'],
  ['users.lost', 'users.connected'],
  ['mail.waits', 'mail.flows'],
  ['risk.began', 'risk.ended'],
  ['node.removed', 'node.joined'],
  ['node.couldNotJoinOrForm', 'node.joined'],
  ['node.quarantined', 'node.joined'],
  ['node.quorumLost', 'node.joined'],
  ['group.failingOver', 'group.online'],
  ['group.failed', 'group.online'],
  ['ups.onBattery', 'ups.powerRestored'],
  ['ups.utilityLost', 'ups.powerRestored'],
  ['ups.depleted', 'ups.powerRestored'],
  ['array.cacheDisabled', 'array.cacheEnabled'],
  ['raid.rebuilding', 'raid.healthy'],
  ['power.overloaded', 'power.overloadEnded'],
  ['part.ordered', 'part.delivered'],
  ['part.shipped', 'part.delivered'],
  ['year.firmwareStarted', 'year.firmwareAborted'],
  ['year.firmwareStarted', 'year.changeDone'],
];

/** Lists the events that end the state which an event reports. */
export const listOppositeEvents = (type: DomainEventType): readonly DomainEventType[] =>
  opposites.flatMap(([a, b]) => (a === type ? b : b === type ? a : []));

/** A nightly job that keeps failing repeats within this time. */
const REPEAT_WINDOW_MS = hours(25);

/** A network, its interfaces and its links have different subjects, but recover together. */
const LINK_RECOVERIES: readonly DomainEventType[] = ['interface.up', 'network.communicationRegained'];

export const isSameCause = (a: Cause, b: Cause): boolean =>
  a === b || serializeCanonical(a) === serializeCanonical(b);

const firstOccurrences = new WeakMap<DomainEvent, DomainEvent>();

function findPrevious(events: readonly DomainEvent[], event: DomainEvent): DomainEvent | undefined {
  const ends = listOppositeEvents(event.type);
  const isAboutLink = /^(network|interface|link)\./.test(event.type);
  const found = events.findLast(
    (one) =>
      one.id < event.id &&
      (one.at < event.at - REPEAT_WINDOW_MS ||
        (isAboutLink && LINK_RECOVERIES.includes(one.type)) ||
        (one.subject === event.subject && (one.type === event.type || ends.includes(one.type)))),
  );
  const isSame = found?.type === event.type && found.subject === event.subject;
  return isSame && found.at >= event.at - REPEAT_WINDOW_MS && isSameCause(found.cause, event.cause)
    ? found
    : undefined;
}

/**
 * Returns the first of the events that an event repeats, or the event itself (T6). A repeat has the same type,
 * subject and cause, and its problem has not ended in between.
 */
export function findFirstOccurrence(events: readonly DomainEvent[], event: DomainEvent): DomainEvent {
  const chain: DomainEvent[] = [];
  let first = event;
  for (let one: DomainEvent | undefined = event; one !== undefined; one = findPrevious(events, one)) {
    chain.push(one);
    first = firstOccurrences.get(one) ?? one;
    if (firstOccurrences.has(one)) break;
  }
  for (const one of chain) firstOccurrences.set(one, first);
  return first;
}
