import { describeFinding, joinFindingText, nameIncident, toCalendarDate } from '#content';
import {
  type AnnouncedChange,
  FIRMWARE_MS,
  getYear,
  getYearScores,
  type IncidentStatus,
  listYearLapses,
  POWER_WORK_MS,
  type World,
  YEAR_MS,
  YEAR_STARTS_AT_MS,
} from '#domain';
import { formatCalendarDate, formatClock, t, translate } from '#i18n';
import type { Finding } from '#session';

export const toYearDate = (at: number): Date => toCalendarDate(YEAR_STARTS_AT_MS + at);

/** Formats a time of the year as a day, such as "Mar 7". */
export const formatDay = (at: number): string =>
  formatCalendarDate(toYearDate(at), { month: 'short', day: 'numeric' });

/** Formats a time of the year to the minute, such as "Sat, Mar 10, 22:00". */
export const formatDayAndTime = (at: number): string =>
  `${formatCalendarDate(toYearDate(at), { weekday: 'short', month: 'short', day: 'numeric' })}, ${formatClock(YEAR_STARTS_AT_MS + at).slice(0, 5)}`;

export const formatIncident = (incident: IncidentStatus): string => nameIncident(incident, translate);

export const describeChange = ({ kind, dueAt, target }: AnnouncedChange): string =>
  t(`year:change.${kind}.task`, {
    due: formatDayAndTime(dueAt),
    minutes: (kind === 'firmware' ? FIRMWARE_MS : POWER_WORK_MS) / 60_000,
    target,
  });

export const formatYearFinding = (finding: Finding): string =>
  joinFindingText(
    describeFinding(finding, {
      translate,
      formatTime: formatDay,
      // A year has no par, objectives or causes.
      formatUserMinutes: String,
      nameObjective: String,
      nameCause: String,
    }),
  );

/** Returns the headline of a year that is over. */
export function getYearVerdict(world: World): 'endedEarly' | 'canceled' | 'usersDown' | 'met' | 'missed' {
  if (world.now < YEAR_MS) return getYear(world).isEndedEarly ? 'endedEarly' : 'canceled';
  if (listYearLapses(world).some(({ kind }) => kind === 'usersDown')) return 'usersDown';
  return getYearScores(world).metTarget ? 'met' : 'missed';
}
