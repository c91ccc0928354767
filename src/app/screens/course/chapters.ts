import { chapters } from 'virtual:levels';
import type { ChapterId } from '#levels';

/** Groups levels by chapter. Empty chapters are included so that they keep their row in the floor plan. */
export function groupByChapter<Level extends { readonly chapter: ChapterId }>(
  levels: readonly Level[],
): readonly { readonly id: ChapterId; readonly levels: readonly Level[] }[] {
  return chapters.map((id) => ({ id, levels: levels.filter(({ chapter }) => chapter === id) }));
}
