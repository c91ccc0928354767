import { hours, minutes } from '#kernel';
import { type CheckResult, rejectIf } from './checks.ts';
import type { World } from './world.ts';

const timeOfDay = /^([01]\d|2[0-3]):([0-5]\d)$/;
const dayMs = hours(24);

/** Returns the milliseconds until the next occurrence of an `HH:MM` time, or null if the text is invalid. */
export function msUntilTimeOfDay(world: World, text: string): number | null {
  const found = timeOfDay.exec(text);
  if (found === null) return null;
  const wanted = hours(Number(found[1])) + minutes(Number(found[2]));
  const now = (world.startsAtMs + world.now) % dayMs;
  return (wanted - now + dayMs) % dayMs;
}

/** Checks that an optional time of day is in 24-hour `HH:MM` format. */
export function checkTimeOfDay(world: World, time: string | undefined): CheckResult {
  const isWrong = time !== undefined && msUntilTimeOfDay(world, time) === null;
  return rejectIf(isWrong, 'time.invalid', { time: time ?? '' });
}
