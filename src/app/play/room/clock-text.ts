import type { World } from '#domain';
import { formatClock } from '#i18n';
import { DAY_MS } from '#kernel';

const weekdays = ['0', '1', '2', '3', '4', '5', '6'] as const;

/** Returns the weekday's key in `common:weekday`, where 0 is Monday. */
export function weekdayKey(world: World, at: number = world.now): (typeof weekdays)[number] {
  return weekdays.at(Math.floor((world.startsAtMs + at) / DAY_MS) % 7) ?? '0';
}

/** Formats a simulation time as a time of day. */
export function formatSimulatedClock(world: World, at: number = world.now): string {
  return formatClock(world.startsAtMs + at);
}
