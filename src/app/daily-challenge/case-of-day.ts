import { draw } from '#kernel';
import type { ChapterId } from '#levels';

/** A level with the seed that makes it a case. */
export interface DayCase {
  readonly levelId: string;
  readonly seed: number;
}

/** The day that is the same all over the world, `2026-12-23`. */
export const dayOf = (now: Date): string => now.toISOString().slice(0, 10);

/** The case that everybody has on a day: a level of the chapter of cases, and the date as its seed. */
export function caseOfDay(
  day: string,
  levels: readonly { readonly id: string; readonly chapter: ChapterId }[],
): DayCase | null {
  const cases = levels.filter(({ chapter }) => chapter === 'cases');
  const seed = Number(day.replaceAll('-', ''));
  const level = cases[draw(undefined, seed, 'day').value % Math.max(1, cases.length)];
  return level === undefined ? null : { levelId: level.id, seed };
}
