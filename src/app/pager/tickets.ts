import type { PagerCard } from '#content';
import type { DomainEvent } from '#domain';
import { troubleBegunBy } from '#domain/selectors';
import { minutes, ms, type SimTime } from '#kernel';
import type { LevelText } from '#levels';

/** What people report of a fault, in their own words, by its id. */
export type Tickets = NonNullable<LevelText['tickets']>;

/** So long after a fault somebody has noticed it and written. */
const NOTICED_AFTER = minutes(1);

/** The faults that somebody has noticed by now, and when. */
export function reported(
  events: readonly DomainEvent[],
  now: SimTime,
): readonly { readonly event: DomainEvent; readonly at: SimTime }[] {
  return events
    .filter((event) => troubleBegunBy(event) !== null && event.at + NOTICED_AFTER <= now)
    .map((event) => ({ event, at: ms(event.at + NOTICED_AFTER) }));
}

/** The card with the ticket of a fault; null where the level has none for it. */
export function ticketOf(event: DomainEvent, tickets: Tickets): PagerCard | null {
  const ticket = tickets[troubleBegunBy(event)?.replace('fault:', '') ?? ''];
  return ticket === undefined ? null : { tone: 'warning', title: ticket.from, body: ticket.says };
}
