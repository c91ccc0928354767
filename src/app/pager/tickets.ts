import type { PagerCard } from '#content';
import type { DomainEvent } from '#domain';
import { troubleBegunBy } from '#domain/selectors';
import { minutes, ms, type SimTime } from '#kernel';
import type { LevelText } from '#levels';

/** Help desk ticket text, keyed by fault ID. */
export type Tickets = NonNullable<LevelText['tickets']>;

/** The time between a fault and the ticket that reports it. */
const NOTICED_AFTER = minutes(1);

/** Returns the fault events whose tickets are due by `now`, each with its ticket time. */
export function reported(
  events: readonly DomainEvent[],
  now: SimTime,
): readonly { readonly event: DomainEvent; readonly at: SimTime }[] {
  return events
    .filter((event) => troubleBegunBy(event) !== null && event.at + NOTICED_AFTER <= now)
    .map((event) => ({ event, at: ms(event.at + NOTICED_AFTER) }));
}

/** Returns the pager card for a fault's ticket, or null if the level defines no ticket for it. */
export function ticketOf(event: DomainEvent, tickets: Tickets): PagerCard | null {
  const ticket = tickets[troubleBegunBy(event)?.replace('fault:', '') ?? ''];
  return ticket === undefined ? null : { tone: 'warning', title: ticket.from, body: ticket.says };
}
