import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '#kernel/time';
import { currentLanguage, t } from './instance.ts';

/** Formats milliseconds since midnight as a time of day, such as `09:42:17`. Wraps every 24 hours. */
export function formatClock(sinceMidnightMs: number): string {
  const inDay = ((sinceMidnightMs % DAY_MS) + DAY_MS) % DAY_MS;
  const hours = Math.floor(inDay / HOUR_MS);
  const minutes = Math.floor((inDay % HOUR_MS) / MINUTE_MS);
  const seconds = Math.floor((inDay % MINUTE_MS) / SECOND_MS);
  return [hours, minutes, seconds].map((value) => String(value).padStart(2, '0')).join(':');
}

/** Formats a duration using its two most significant units, such as `3 min 20 s`. */
export function formatDuration(durationMs: number): string {
  const span = Math.abs(Math.round(durationMs));
  const sign = durationMs < 0 ? '−' : '';
  return sign + unsignedDuration(span);
}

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

function unsignedDuration(spanMs: number): string {
  if (spanMs > 0 && spanMs < SECOND_MS) return t('common:duration.milliseconds', { milliseconds: spanMs });
  const totalSeconds = Math.round(spanMs / SECOND_MS);
  const seconds = totalSeconds % 60;
  const minutes = Math.floor(totalSeconds / 60) % 60;
  const hours = Math.floor(totalSeconds / 3600);
  if (hours >= 24) return t('common:duration.days', { days: Math.floor(hours / 24), hours: hours % 24 });
  if (hours > 0) return t('common:duration.hours', { hours, minutes: String(minutes).padStart(2, '0') });
  if (minutes > 0)
    return t('common:duration.minutes', { minutes, seconds: String(seconds).padStart(2, '0') });
  return t('common:duration.seconds', { seconds });
}

/** Formats the selected fields of a date in UTC, so the result does not depend on the time zone. */
export const formatCalendarDate = (day: Date, fields: Intl.DateTimeFormatOptions): string =>
  new Intl.DateTimeFormat(currentLanguage().tag, { ...fields, timeZone: 'UTC' }).format(day);

export const formatLongDate = (day: Date): string => formatCalendarDate(day, { dateStyle: 'long' });

/** Returns the name of a language in the current language, such as "German" for `de`. */
export function formatLanguageName(id: string): string {
  return new Intl.DisplayNames(currentLanguage().tag, { type: 'language' }).of(id) ?? id;
}
