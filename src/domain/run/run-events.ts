import type { DomainEvent } from '../core/domain-event.ts';

/**
 * Returns the events since the level started. Events from the setup steps have negative timestamps and are
 * excluded.
 */
export function eventsSinceRunStart(events: readonly DomainEvent[]): readonly DomainEvent[] {
  const first = events.findIndex((event) => event.at >= 0);
  if (first < 0) return [];
  return first === 0 ? events : events.slice(first);
}

/** Returns the ID of the fault or colleague action that this event starts, or null for any other event. */
export function faultIdStartedBy({ type, data }: DomainEvent): string | null {
  return type === 'fault.struck' || type === 'colleague.acted' ? data.fault : null;
}
