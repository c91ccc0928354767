import { DAY_MS } from '#kernel';
import type { PipedTextFormatter } from './prompt-types.ts';

/** Day 0 of the simulation is March 7, which is this many days after January 1. */
export const DAY_ZERO_OFFSET = 65;

const daysInYear = (year: number): number => (year % 4 === 0 ? 366 : 365);
const twoDigits = (value: number): string => String(value).padStart(2, '0');

/** Formats milliseconds since the start of day 0 as a date and a time of day. */
export function formatTimestamp(reader: PipedTextFormatter, ms: number, startYear = 2005): string {
  const days = Math.floor(ms / DAY_MS);
  const minutes = Math.floor((ms - days * DAY_MS) / 60_000);
  let [year, month, day] = [startYear, 1, days + DAY_ZERO_OFFSET];
  for (; day < 0; day += daysInYear(year)) year -= 1;
  for (; day >= daysInYear(year); year += 1) day -= daysInYear(year);
  for (const length of [31, daysInYear(year) - 337, 31, 30, 31, 30, 31, 31, 30, 31, 30]) {
    if (day < length) break;
    day -= length;
    month += 1;
  }
  return reader.text('prompt-system:format.timestamp', {
    year,
    month: twoDigits(month),
    day: twoDigits(day + 1),
    time: `${twoDigits(Math.floor(minutes / 60))}:${twoDigits(minutes % 60)}`,
  });
}
