import type { PagerCard } from '#content';
import type { DomainEvent } from '#domain';
import { faultIdStartedBy } from '#domain/selectors';
import { minutes, ms, type SimTime, seconds } from '#kernel';
import type { LevelText } from '#levels';
import { isInOutage } from './complaints.ts';

/** Help desk ticket text, keyed by fault ID. */
export type TicketsByFault = NonNullable<LevelText['tickets']>;

/** The time between a fault and the ticket that reports it. */
const TICKET_DELAY = minutes(1);
/** A colleague's note arrives with their change. A ticket from the first second of a run is already written. */
const getTicketTime = ({ type, at }: DomainEvent): SimTime =>
  ms(type === 'fault.struck' && at > seconds(1) ? at + TICKET_DELAY : at);

/**
 * Returns the fault events whose tickets are due by `now`, each with its ticket time. No ticket is sent if, by
 * then, someone has repaired the fault or the outage that it caused has ended.
 */
export function listFaultsDueForTicket(
  events: readonly DomainEvent[],
  now: SimTime,
): readonly { readonly event: DomainEvent; readonly at: SimTime }[] {
  return events
    .filter((event) => faultIdStartedBy(event) !== null && getTicketTime(event) <= now)
    .map((event) => ({ event, at: getTicketTime(event) }))
    .filter(({ event, at }) => !isResolvedBy(at, event, events));
}

function isResolvedBy(time: SimTime, start: DomainEvent, events: readonly DomainEvent[]): boolean {
  const id = faultIdStartedBy(start);
  const since = events.filter(({ at }) => at >= start.at && at < time);
  const isRepaired = since.some(
    ({ type, data, cause }) => type === 'fault.healed' && cause.kind === 'command' && data.fault === id,
  );
  if (isRepaired) return true;
  const hasPassed = since.some(({ type, data }) => type === 'fault.passed' && data.fault === id);
  // The ticket for a colleague's action or a transient fault describes it afterward, so it remains true.
  if (start.type !== 'fault.struck' || hasPassed) return false;
  const affected = since.flatMap(({ type, data, cause }) =>
    type === 'users.lost' && cause.kind === 'fault' && cause.fault === id ? [data.evs] : [],
  );
  return affected.length > 0 && !affected.some((evs) => isInOutage(events, evs, time));
}

/** Returns the ID of the ticket that reports the event's fault. */
export const ticketIdOf = (event: DomainEvent): string =>
  faultIdStartedBy(event)?.replace('fault:', '') ?? '';

/** Returns the pager card for a fault's ticket, or null if the level defines no ticket for it. */
export function createTicketCard(event: DomainEvent, tickets: TicketsByFault): PagerCard | null {
  const ticket = tickets[ticketIdOf(event)];
  return ticket === undefined ? null : { tone: 'warning', title: ticket.from, body: ticket.says };
}
