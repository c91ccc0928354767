import { describeUnsafeAct, describeWeakness, localizeEnumValue, toCalendarDate } from '#content';
import {
  type AnnouncedChange,
  FIRMWARE_MS,
  getRepairDays,
  getYear,
  getYearScores,
  type IncidentStatus,
  listYearLapses,
  POWER_WORK_MS,
  type World,
  YEAR_MS,
  YEAR_STARTS_AT_MS,
  type YearLapse,
} from '#domain';
import { formatCalendarDate, formatClock, t, translate } from '#i18n';
import { formatPartName } from '../play/rack-room/part-text.ts';

export const toYearDate = (at: number): Date => toCalendarDate(YEAR_STARTS_AT_MS + at);

/** Formats a time of the year as a day, such as "Mar 7". */
export const formatDay = (at: number): string =>
  formatCalendarDate(toYearDate(at), { month: 'short', day: 'numeric' });

/** Formats a time of the year to the minute, such as "Sat, Mar 10, 22:00". */
export const formatDayAndTime = (at: number): string =>
  `${formatCalendarDate(toYearDate(at), { weekday: 'short', month: 'short', day: 'numeric' })}, ${formatClock(YEAR_STARTS_AT_MS + at).slice(0, 5)}`;

/** Names an incident's fault and, unless it is shared by the whole cluster, its target. */
export function formatIncident({ source, faultKind, target, hit }: IncidentStatus): string {
  if (source === 'change' && faultKind === 'utility') return t('year:story.powerWork', { feed: hit });
  if (source === 'vendor') return t('year:story.vendorService', { device: hit });
  const fault = localizeEnumValue('faultKind', faultKind, translate);
  return target.kind === 'cluster' || faultKind === 'tapeDrive'
    ? fault
    : t('year:story.faultOn', { fault, target: formatPartName(hit) });
}

export const describeChange = ({ kind, dueAt, target }: AnnouncedChange): string =>
  t(`year:change.${kind}.task`, {
    due: formatDayAndTime(dueAt),
    minutes: (kind === 'firmware' ? FIRMWARE_MS : POWER_WORK_MS) / 60_000,
    target,
  });

export function describeLapse(world: World, lapse: YearLapse): string {
  const { rules } = getYear(world);
  if (lapse.kind === 'backupGap') {
    const { server, from, to } = lapse.gap;
    return t('year:lapse.backupGap', {
      server,
      from: formatDay(from),
      to: formatDay(to),
      days: rules.backupDays ?? 0,
    });
  }
  if (lapse.kind === 'unsafeAct')
    return `${formatDay(lapse.act.at)}: ${describeUnsafeAct(lapse.act, translate)}`;
  if (lapse.kind === 'usersDown') return t('year:lapse.usersDown', { count: lapse.users });
  if (lapse.kind === 'weakness')
    return t('year:lapse.weakness', { weakness: describeWeakness(lapse.weakness, translate) });
  if (lapse.kind === 'lateRepair')
    return t('year:lapse.lateRepair', { fault: formatIncident(lapse.incident), days: getRepairDays(rules) });
  if (lapse.kind === 'missedChange')
    return t('year:lapse.missedChange', { change: t(`year:change.${lapse.change.kind}.title`) });
  return t(`year:lapse.${lapse.kind}`);
}

/** Returns the headline of a year that is over. */
export function getYearVerdict(world: World): 'endedEarly' | 'canceled' | 'usersDown' | 'met' | 'missed' {
  if (world.now < YEAR_MS) return getYear(world).isEndedEarly ? 'endedEarly' : 'canceled';
  if (listYearLapses(world).some(({ kind }) => kind === 'usersDown')) return 'usersDown';
  return getYearScores(world).metTarget ? 'met' : 'missed';
}
