import { drawRandom } from '#kernel';
import type { ChapterId } from '#levels';
import { findLevel, findModuleOfLevel } from '../../platform/progress/course-order.ts';
import { isCompleted } from '../../platform/progress/learning-path.ts';
import type { Progress } from '../../platform/progress/progress.ts';

/** The level and seed for one day's challenge. */
export interface DailyChallenge {
  readonly levelId: string;
  readonly seed: number;
}

/** Returns the local date, such as `2026-12-23`. */
export const formatLocalDate = (now: Date): string =>
  new Date(now.getTime() - now.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);

/** Whether the trainee has completed a case, or its module's introduction and the labs that it builds on. */
export function hasReachedCase(progress: Progress, levelId: string): boolean {
  const introduction = `${findModuleOfLevel(levelId)?.id}/introduction`;
  const required = [introduction, ...(findLevel(levelId)?.course?.buildsOn ?? [])];
  return isCompleted(progress, levelId) || required.every((id) => isCompleted(progress, id));
}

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
