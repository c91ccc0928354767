import type { DomainEvent } from '#domain';
import { listOppositeEvents } from '#session';
import type { PagerMessage } from './pager-messages.ts';

/** Returns the messages whose statement no longer holds, because of a later event. */
export function findOutdatedMessages(
  messages: readonly PagerMessage[],
  events: readonly DomainEvent[],
): ReadonlySet<PagerMessage> {
  const first = Math.min(...messages.map(({ event }) => event.id));
  const since = events.slice(events.findLastIndex(({ id }) => id <= first) + 1);
  const latestIds = new Map(since.map(({ type, subject, id }) => [`${type} ${subject}`, id]));
  const isOutdated = ({ event: { type, subject, id } }: PagerMessage) =>
    listOppositeEvents(type).some((other) => (latestIds.get(`${other} ${subject}`) ?? id) > id);
  return new Set(messages.filter(isOutdated));
}
