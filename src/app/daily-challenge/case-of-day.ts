import { draw } from '#kernel';
import type { ChapterId } from '#levels';

/** The level and seed for one day's challenge. */
export interface DayCase {
  readonly levelId: string;
  readonly seed: number;
}

/** Returns the UTC date, such as `2026-12-23`. */
export const dayOf = (now: Date): string => now.toISOString().slice(0, 10);

/** Picks a level from the `cases` chapter, using the date as the seed. Returns null if there is none. */
export function caseOfDay(
  day: string,
  levels: readonly { readonly id: string; readonly chapter: ChapterId }[],
): DayCase | null {
  const cases = levels.filter(({ chapter }) => chapter === 'cases');
  const seed = Number(day.replaceAll('-', ''));
  const level = cases[draw(undefined, seed, 'day').value % Math.max(1, cases.length)];
  return level === undefined ? null : { levelId: level.id, seed };
}
