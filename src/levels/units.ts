import { DAY_MS } from '#kernel';

/** Matches a duration such as `90s`, `20m`, `1h30m` or `500ms`. */
export const durationPattern = /^(?=\d)(?:(\d+)h)?(?:(\d+)m(?!s))?(?:(\d+)s)?(?:(\d+)ms)?$/;
/** Matches a 24-hour time such as `09:00`. */
export const timeOfDayPattern = /^([01]\d|2[0-3]):([0-5]\d)$/;
/** Matches a disk size such as `512MB` or `100GB`. */
export const sizePattern = /^([1-9]\d{0,5})(MB|GB)$/;

/** Converts a string that matches `durationPattern` to milliseconds. */
export function durationToMs(text: string): number {
  const [, hours = '0', minutes = '0', seconds = '0', millis = '0'] = durationPattern.exec(text) ?? [];
  return ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1_000 + Number(millis);
}

/** Formats whole milliseconds as a duration, such as `1h30m`. */
export function msToDuration(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  const parts = {
    h: Math.floor(seconds / 3600),
    m: Math.floor(seconds / 60) % 60,
    s: seconds % 60,
    ms: ms % 1000,
  };
  const written = Object.entries(parts).map(([unit, count]) => (count === 0 ? '' : `${count}${unit}`));
  return written.join('') || '0s';
}

/** Converts a string that matches `timeOfDayPattern` to milliseconds since midnight. */
export function timeOfDayToMs(text: string): number {
  const [, hours = '0', minutes = '0'] = timeOfDayPattern.exec(text) ?? [];
  return (Number(hours) * 60 + Number(minutes)) * 60_000;
}

/** The weekday names used in level files. */
export const weekdays = [
  'monday',
  'tuesday',
  'wednesday',
  'thursday',
  'friday',
  'saturday',
  'sunday',
] as const;

/** Returns the milliseconds from the start of Monday to the start of `day`. */
export function weekdayOffsetMs(day: (typeof weekdays)[number]): number {
  return weekdays.indexOf(day) * DAY_MS;
}

/** Converts a string that matches `sizePattern` to megabytes. */
export function sizeToMb(text: string): number {
  const [, count = '0', unit = 'MB'] = sizePattern.exec(text) ?? [];
  return Number(count) * (unit === 'GB' ? 1_024 : 1);
}
