import type { World } from '#domain';
import { t } from '#i18n';
import { DAY_MS } from '#kernel';
import { formatSimulatedClock } from '../clock-text.ts';

/** Formats the time of a log entry, and adds the day if the entry is older than the day of the run. */
export function formatEntryTime(world: World, at: number): string {
  const time = formatSimulatedClock(world, at);
  const count = Math.floor(world.startsAtMs / DAY_MS) - Math.floor((world.startsAtMs + at) / DAY_MS);
  return count > 0 ? t('debrief:clues.daysEarlier', { time, count }) : time;
}
