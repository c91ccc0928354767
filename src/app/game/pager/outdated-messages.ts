import type { DomainEvent } from '#domain';
import type { PagerMessage } from './pager-messages.ts';

type EventType = DomainEvent['type'];

/** Pairs of events about one subject, each of which ends the state that the other reports. */
const opposites: readonly (readonly [EventType, EventType])[] = [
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
  ['ups.depleted', 'ups.powerRestored'],
  ['array.cacheDisabled', 'array.cacheEnabled'],
  ['raid.rebuilding', 'raid.healthy'],
  ['power.overloaded', 'power.overloadEnded'],
  ['part.ordered', 'part.delivered'],
  ['part.shipped', 'part.delivered'],
  ['year.firmwareStarted', 'year.firmwareAborted'],
  ['year.firmwareStarted', 'year.changeDone'],
];

/** Returns the messages whose statement no longer holds, because of a later event. */
export function findOutdatedMessages(
  messages: readonly PagerMessage[],
  events: readonly DomainEvent[],
): ReadonlySet<PagerMessage> {
  const first = Math.min(...messages.map(({ event }) => event.id));
  const since = events.slice(events.findLastIndex(({ id }) => id <= first) + 1);
  const latestIds = new Map(since.map(({ type, subject, id }) => [`${type} ${subject}`, id]));
  const isOutdated = ({ event: { type, subject, id } }: PagerMessage) =>
    opposites
      .filter((pair) => pair.includes(type))
      .some(([a, b]) => (latestIds.get(`${a === type ? b : a} ${subject}`) ?? id) > id);
  return new Set(messages.filter(isOutdated));
}
