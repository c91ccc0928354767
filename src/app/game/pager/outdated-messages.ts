import type { DomainEventType, World } from '#domain';
import { listOppositeEvents } from '#session';
import type { PagerMessage } from './pager-messages.ts';

/** The later events about the same subject that replace a message, although its problem can remain. */
const successors: Partial<Record<DomainEventType, readonly DomainEventType[]>> = {
  'group.failed': ['group.bringingOnline', 'group.failingOver', 'group.moving'],
  'group.failingOver': ['group.failed', 'group.offline'],
};

/** Returns the messages whose statement no longer holds. */
export function findOutdatedMessages(
  messages: readonly PagerMessage[],
  { events }: World,
): ReadonlySet<PagerMessage> {
  const first = Math.min(...messages.map(({ event }) => event.id));
  const since = events.slice(events.findLastIndex(({ id }) => id <= first) + 1);
  const latestIds = new Map(since.map(({ type, subject, id }) => [`${type} ${subject}`, id]));
  const isOutdated = ({ event, repeats }: PagerMessage) => {
    const { type, subject, id } = repeats?.lastEvent ?? event;
    return [...listOppositeEvents(type), ...(successors[type] ?? [])].some(
      (other) => (latestIds.get(`${other} ${subject}`) ?? id) > id,
    );
  };
  return new Set(messages.filter(isOutdated));
}
