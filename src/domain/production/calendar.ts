import { DAY_MS, hours } from '#kernel';

export const WEEK_MS = 7 * DAY_MS;
export const WEEKS_PER_QUARTER = 13;
export const QUARTERS = 4;
export const QUARTER_MS = WEEKS_PER_QUARTER * WEEK_MS;
export const YEAR_MS = QUARTERS * QUARTER_MS;

const START_HOUR = 9;
/** A year begins on Monday, January 1, 2007, which is this many weeks after day 0 of the consoles' calendar. */
export const YEAR_STARTS_AT_MS = 95 * WEEK_MS + hours(START_HOUR);

/** Returns the time of an hour in a week of the year. Weeks count from 0, and so do days, from Monday. */
export const getYearTime = (week: number, day: number, hour: number): number =>
  week * WEEK_MS + day * DAY_MS + hours(hour - START_HOUR);

export interface MaintenanceWindow {
  readonly from: number;
  readonly to: number;
}

/** Returns a week's maintenance window, which lasts from 06:00 to 10:00 on Sunday, after the nightly jobs. */
export const getMaintenanceWindow = (week: number): MaintenanceWindow => ({
  from: getYearTime(week, 6, 6),
  to: getYearTime(week, 6, 10),
});

/** Returns the maintenance window that is open at this time, or else the next one. */
export function findMaintenanceWindow(at: number): MaintenanceWindow {
  const week = Math.floor(at / WEEK_MS);
  const window = getMaintenanceWindow(week);
  return at < window.to ? window : getMaintenanceWindow(week + 1);
}

/** Returns how much of a period is in maintenance windows. */
export function getTimeInWindows(from: number, to: number): number {
  let total = 0;
  for (let window = findMaintenanceWindow(from); window.from < to; window = findMaintenanceWindow(window.to))
    total += Math.min(to, window.to) - Math.max(from, window.from);
  return total;
}

/** The working hours of the year's last Thursday, on which the finale takes place. */
export const FINALE = { from: getYearTime(51, 3, 8), to: getYearTime(51, 3, 18) } as const;

export const getTimeInFinale = (from: number, to: number): number =>
  Math.max(0, Math.min(to, FINALE.to) - Math.max(from, FINALE.from));
