import type { World } from '#domain';
import { listWindowsEvents, type WindowsEvent, withLocalTimestamps } from '#domain/selectors';
import type { Direction } from '../shared/find-next-match.ts';

/** The event logs, in tree order. */
export const logNames = ['Application', 'Security', 'System'] as const;

export type LogName = (typeof logNames)[number];

/** The number of events that Event Viewer renders at a time, which keeps long logs responsive. */
export const EVENTS_PER_PAGE = 200;

/** Returns the events in one of a server's logs, newest first. */
export function readEventLog(world: World, node: string, log: LogName): readonly WindowsEvent[] {
  return filterEventsByLog(withLocalTimestamps(world, node, listWindowsEvents(world, node)), log);
}

/** Filters a server's events to one log and orders them newest first. */
export function filterEventsByLog(events: readonly WindowsEvent[], log: LogName): readonly WindowsEvent[] {
  return events.filter((event) => event.log === log).toReversed();
}

/**
 * Returns the event above (`previous`) or below (`next`) the given one, or null at either end of the list.
 */
export function findAdjacentEvent(
  events: readonly WindowsEvent[],
  id: string,
  direction: Direction,
): WindowsEvent | null {
  const at = events.findIndex((event) => event.id === id);
  if (at < 0) return null;
  return events[direction === 'previous' ? at - 1 : at + 1] ?? null;
}
