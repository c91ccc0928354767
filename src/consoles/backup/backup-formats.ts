import type { TFunction } from 'i18next';
import { toCalendarDate } from '#content';
import type { World } from '#domain';
import { currentLanguage, formatClock, formatDuration } from '#i18n';
import { DAY_MS } from '#kernel/time';
import { formatDate } from '../shared/calendar.ts';

/** The days of the week, where 0 is Monday. */
export const weekdayIndexes: readonly number[] = [0, 1, 2, 3, 4, 5, 6];

export const formatWeekday = (day: number, weekday: 'long' | 'short'): string =>
  new Intl.DateTimeFormat(currentLanguage().tag, { weekday, timeZone: 'UTC' }).format(
    toCalendarDate(day * DAY_MS),
  );

export const formatTimestamp = ({ startsAtMs }: World, at: number): string =>
  `${formatDate(startsAtMs, at, currentLanguage().tag)} ${formatClock(startsAtMs + at)}`;

export const formatMedia = (t: TFunction<'consoles-backup'>, media = 'Tape'): string =>
  media === 'Tape' ? t('destination.tape') : media;

/** Formats a duration that changes continuously, without ever showing milliseconds. */
export const formatWholeSeconds = (durationMs: number): string =>
  formatDuration(Math.ceil(durationMs / 1000) * 1000);
