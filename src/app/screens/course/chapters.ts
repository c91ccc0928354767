import { chapters } from 'virtual:levels';
import type { ChapterId } from '#levels';
import { writtenIdOf } from '../../store/own-levels.ts';

/** The number by which a level is known: the digits with which its id begins. */
export function levelNumber(levelId: string): number {
  return Number.parseInt(writtenIdOf(levelId), 10);
}

/** The chapters with their levels; one without a level is there all the same, so that its row stays free. */
export function inChapters<Level extends { readonly chapter: ChapterId }>(
  levels: readonly Level[],
): readonly { readonly id: ChapterId; readonly levels: readonly Level[] }[] {
  return chapters.map((id) => ({ id, levels: levels.filter(({ chapter }) => chapter === id) }));
}
