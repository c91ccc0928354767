const DAY_MS = 86_400_000;
/** Day 0 of the simulated calendar. It is a Monday in the product's era, so weekdays match the top bar. */
const DAY_ZERO = Date.UTC(2005, 2, 7);

/** Formats the simulated time `at` (in ms) as a localized short date. `startsAtMs` comes from the world. */
export function formatDate(startsAtMs: number, at: number, languageTag: string): string {
  const day = Math.floor((startsAtMs + at) / DAY_MS);
  return new Intl.DateTimeFormat(languageTag, { dateStyle: 'short', timeZone: 'UTC' }).format(
    new Date(DAY_ZERO + day * DAY_MS),
  );
}

/** Formats the simulated time `at` (in ms) as a log timestamp, such as `2005/03/14-09:35:55.123`. */
export function formatLogTimestamp(startsAtMs: number, at: number): string {
  const iso = new Date(DAY_ZERO + startsAtMs + at).toISOString();
  return iso.slice(0, 23).replaceAll('-', '/').replace('T', '-');
}
