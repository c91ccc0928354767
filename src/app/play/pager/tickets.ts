import type { PagerCard } from '#content';
import type { DomainEvent } from '#domain';
import { faultIdStartedBy } from '#domain/selectors';
import { minutes, ms, type SimTime } from '#kernel';
import type { LevelText } from '#levels';

/** Help desk ticket text, keyed by fault ID. */
export type TicketsByFault = NonNullable<LevelText['tickets']>;

/** The time between a fault and the ticket that reports it. */
const TICKET_DELAY = minutes(1);

/**
 * Returns the fault events whose tickets are due by `now`, each with its ticket time. A fault that someone
 * repairs before then gets no ticket.
 */
export function listFaultsDueForTicket(
  events: readonly DomainEvent[],
  now: SimTime,
): readonly { readonly event: DomainEvent; readonly at: SimTime }[] {
  const isFixedInTime = (fault: DomainEvent) =>
    events.some(
      ({ type, data, at, cause }) =>
        type === 'fault.healed' &&
        cause.kind === 'command' &&
        data.fault === faultIdStartedBy(fault) &&
        at >= fault.at &&
        at < fault.at + TICKET_DELAY,
    );
  return events
    .filter((event) => faultIdStartedBy(event) !== null && event.at + TICKET_DELAY <= now)
    .filter((event) => !isFixedInTime(event))
    .map((event) => ({ event, at: ms(event.at + TICKET_DELAY) }));
}

/** Returns the ID of the ticket that reports the event's fault. */
export const ticketIdOf = (event: DomainEvent): string =>
  faultIdStartedBy(event)?.replace('fault:', '') ?? '';

/** Returns the pager card for a fault's ticket, or null if the level defines no ticket for it. */
export function createTicketCard(event: DomainEvent, tickets: TicketsByFault): PagerCard | null {
  const ticket = tickets[ticketIdOf(event)];
  return ticket === undefined ? null : { tone: 'warning', title: ticket.from, body: ticket.says };
}
