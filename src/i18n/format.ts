import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '#kernel/time';
import { describeDuration } from './duration.ts';
import { currentLanguage } from './instance.ts';
import { translate } from './translate.ts';

/** Formats milliseconds since midnight as a time of day, such as `09:42:17`. Wraps every 24 hours. */
export function formatClock(sinceMidnightMs: number): string {
  const inDay = ((sinceMidnightMs % DAY_MS) + DAY_MS) % DAY_MS;
  const hours = Math.floor(inDay / HOUR_MS);
  const minutes = Math.floor((inDay % HOUR_MS) / MINUTE_MS);
  const seconds = Math.floor((inDay % MINUTE_MS) / SECOND_MS);
  return [hours, minutes, seconds].map((value) => String(value).padStart(2, '0')).join(':');
}

/** Formats a duration using its two most significant units, such as `3 min 20 s`. */
export const formatDuration = (durationMs: number): string => describeDuration(durationMs, translate);

/** Formats a number in the current language, with a fixed number of decimal places. */
export function formatNumber(value: number, fractionDigits = 0): string {
  return getNumberFormat('decimal', fractionDigits).format(value);
}

/** Formats a fraction from 0 to 1 as a percentage. Truncates so that 99.996% is never displayed as 100%. */
export function formatPercent(fraction: number, fractionDigits = 2): string {
  const scale = 10 ** (fractionDigits + 2);
  // `toPrecision` removes floating-point error, which would turn 0.29 * 100 into 28.
  const truncated = Math.trunc(Number((fraction * scale).toPrecision(12))) / scale;
  return getNumberFormat('percent', fractionDigits).format(truncated);
}

/** A format is expensive to create, and the top bar formats numbers on every frame. */
const numberFormats = new Map<string, Intl.NumberFormat>();

function getNumberFormat(style: 'decimal' | 'percent', digits: number): Intl.NumberFormat {
  const { tag } = currentLanguage();
  const key = `${tag} ${style} ${digits}`;
  const format =
    numberFormats.get(key) ??
    new Intl.NumberFormat(tag, {
      style,
      minimumFractionDigits: digits,
      maximumFractionDigits: digits,
      signDisplay: 'negative',
    });
  numberFormats.set(key, format);
  return format;
}

/** Formats the selected fields of a date in UTC, so the result does not depend on the time zone. */
export const formatCalendarDate = (day: Date, fields: Intl.DateTimeFormatOptions): string =>
  new Intl.DateTimeFormat(currentLanguage().tag, { ...fields, timeZone: 'UTC' }).format(day);

export const formatLongDate = (day: Date): string => formatCalendarDate(day, { dateStyle: 'long' });

/** Returns the name of a language in the current language, such as "German" for `de`. */
export function formatLanguageName(id: string): string {
  return new Intl.DisplayNames(currentLanguage().tag, { type: 'language' }).of(id) ?? id;
}
