import { currentLanguage, t } from './instance.ts';

const SECOND_MS = 1000;
const MINUTE_MS = 60 * SECOND_MS;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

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

/**
 * Formats a number with the current language's separators. Avoids `Intl`, whose locale data takes 30 to 70 ms
 * to load and would delay the first render of the rack room.
 */
export function formatNumber(value: number, fractionDigits = 0): string {
  const { decimal, group, groupsFrom } = currentLanguage().numbers;
  const [whole = '', fraction] = value.toFixed(fractionDigits).split('.');
  const grouped = Math.abs(Number(whole)) < groupsFrom ? whole : whole.replace(/\B(?=(?:\d{3})+$)/g, group);
  return fraction === undefined ? grouped : `${grouped}${decimal}${fraction}`;
}

/** Formats a fraction from 0 to 1 as a percentage. Truncates so that 99.996% is never displayed as 100%. */
export function formatPercent(fraction: number, fractionDigits = 2): string {
  const scale = 10 ** (fractionDigits + 2);
  const truncated = Math.trunc(Number((fraction * scale).toPrecision(12))) / 10 ** fractionDigits;
  return formatNumber(truncated, fractionDigits) + currentLanguage().numbers.percent;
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

/** Formats a long date in UTC, so the result does not depend on the time zone. */
export function formatLongDate(day: Date): string {
  return new Intl.DateTimeFormat(currentLanguage().tag, { dateStyle: 'long', timeZone: 'UTC' }).format(day);
}
