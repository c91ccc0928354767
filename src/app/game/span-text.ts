import { formatDuration, t } from '#i18n';
import { hours, minutes } from '#kernel';

/** Formats a span in its largest whole unit, rounded up to a minute. */
export function formatSpan(spanMs: number): string {
  if (spanMs % hours(24) === 0) return t('room:clock.days', { count: spanMs / hours(24) });
  if (spanMs % hours(1) === 0) return t('room:clock.hours', { count: spanMs / hours(1) });
  const count = Math.ceil(spanMs / minutes(1));
  return count < 60 ? t('room:clock.minutes', { count }) : formatDuration(minutes(count));
}
