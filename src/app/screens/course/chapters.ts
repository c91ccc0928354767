import { chapters } from 'virtual:levels';
import type { ChapterId } from '#levels';
import { writtenIdOf } from '../../store/own-levels.ts';

/** Returns the number at the start of a level's ID. */
export function levelNumber(levelId: string): number {
  return Number.parseInt(writtenIdOf(levelId), 10);
}

/** Groups levels by chapter. Empty chapters are included so that they keep their row in the floor plan. */
export function inChapters<Level extends { readonly chapter: ChapterId }>(
  levels: readonly Level[],
): readonly { readonly id: ChapterId; readonly levels: readonly Level[] }[] {
  return chapters.map((id) => ({ id, levels: levels.filter(({ chapter }) => chapter === id) }));
}
