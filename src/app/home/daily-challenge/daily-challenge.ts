import { drawRandom } from '#kernel';
import type { ChapterId } from '#levels';

/** The level and seed for one day's challenge. */
export interface DailyChallenge {
  readonly levelId: string;
  readonly seed: number;
}

/** Returns the UTC date, such as `2026-12-23`. */
export const formatUtcDate = (now: Date): string => now.toISOString().slice(0, 10);

/** Later levels stay out of the draw, because a longer list would change the challenge of every date. */
const LAST_LEVEL_NUMBER = 60;

/** Picks a level from the `cases` chapter, using the date as the seed. Returns null if there is none. */
export function getDailyChallenge(
  day: string,
  levels: readonly { readonly id: string; readonly chapter: ChapterId }[],
): DailyChallenge | null {
  const cases = levels.filter(
    ({ id, chapter }) => chapter === 'cases' && Number.parseInt(id, 10) <= LAST_LEVEL_NUMBER,
  );
  const seed = Number(day.replaceAll('-', ''));
  const level = cases[drawRandom(undefined, seed, 'day').value % Math.max(1, cases.length)];
  return level === undefined ? null : { levelId: level.id, seed };
}
