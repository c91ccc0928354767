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

const formatTotal = (periods: readonly Outage[]): string =>
  formatDuration(periods.reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0));

/** Summarizes the periods from `sumOutages`: those without access, and those with only part of the service. */
export function describeOutages(periods: readonly Outage[], hasUsers: boolean): string {
  if (periods.length === 0) return t(hasUsers ? 'debrief:timeline.noOutage' : 'debrief:timeline.noUsers');
  const full = periods.filter(({ users }) => users > 0);
  const partial = periods.filter(({ users }) => users === 0);
  const duration = formatTotal(partial);
  if (full.length === 0) return t('debrief:timeline.partialService', { duration });
  const users = Math.max(...full.map((period) => period.users));
  const outages = t('debrief:timeline.outages', {
    count: full.filter(({ fromMs }, index) => fromMs !== full[index - 1]?.toMs).length,
    duration: formatTotal(full),
    users: t('debrief:timeline.scale', { count: users, users: formatNumber(users) }),
  });
  return partial.length === 0 ? outages : `${outages} ${t('debrief:timeline.alsoPartial', { duration })}`;
}
