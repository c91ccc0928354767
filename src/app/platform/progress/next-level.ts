import type { LevelIndexEntry } from 'virtual:levels';
import { getLevelProgress, type Progress } from './progress.ts';

type Entry = Pick<LevelIndexEntry, 'id' | 'course'>;

/**
 * Returns the ID of the first level that is neither completed nor a prerequisite of a completed one. `levels`
 * must be in teaching order.
 */
export function findFirstOpenLevel(levels: readonly Entry[], progress: Progress): string | undefined {
  const covered = new Set<string>();
  // Prerequisites precede the levels that build on them, so one backward pass finds the indirect ones too.
  for (const { id, course } of levels.toReversed())
    if (covered.has(id) || getLevelProgress(progress, id).wins > 0)
      for (const level of [id, ...(course?.buildsOn ?? [])]) covered.add(level);
  return levels.find(({ id }) => !covered.has(id))?.id;
}

/** Returns the ID of the first open level, or else of the first one without a gold medal. */
export function recommendNextLevel(levels: readonly Entry[], progress: Progress): string | undefined {
  return (
    findFirstOpenLevel(levels, progress) ??
    levels.find(({ id }) => getLevelProgress(progress, id).medal !== 'gold')?.id
  );
}
