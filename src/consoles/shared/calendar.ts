import { toCalendarDate } from '#content';

/** Formats the simulated time `at` (in ms) as a localized short date. `startsAtMs` comes from the world. */
export function formatDate(startsAtMs: number, at: number, languageTag: string, year?: number): string {
  return new Intl.DateTimeFormat(languageTag, { dateStyle: 'short', timeZone: 'UTC' }).format(
    toCalendarDate(startsAtMs + at, year),
  );
}
