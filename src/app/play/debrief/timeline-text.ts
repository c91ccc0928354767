import type { World } from '#domain';
import { formatDuration, formatNumber, t } from '#i18n';
import { DAY_MS } from '#kernel';
import { formatSimulatedClock } from '../room/clock-text.ts';
import type { Outage } from './timeline-model.ts';

/** Formats a time of day. In a run that lasted longer than a day, it includes the number of the day. */
export function formatRunTime(world: World, at: number, hasSeconds = true): string {
  const time = formatSimulatedClock(world, at).slice(0, hasSeconds ? undefined : 5);
  if (world.now <= DAY_MS) return time;
  const day = Math.floor((world.startsAtMs + at) / DAY_MS) - Math.floor(world.startsAtMs / DAY_MS) + 1;
  return t('debrief:timeline.dayAndTime', { day, time });
}

/** Summarizes the periods from `sumOutages` in one sentence. */
export function describeOutages(periods: readonly Outage[], hasUsers: boolean): string {
  if (periods.length === 0) return t(hasUsers ? 'debrief:timeline.noOutage' : 'debrief:timeline.noUsers');
  const duration = formatDuration(periods.reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0));
  const users = Math.max(...periods.map((period) => period.users));
  if (users === 0) return t('debrief:timeline.partialService', { duration });
  return t('debrief:timeline.outages', {
    count: periods.filter(({ fromMs }, index) => fromMs !== periods[index - 1]?.toMs).length,
    duration,
    users: t('debrief:timeline.scale', { count: users, users: formatNumber(users) }),
  });
}
