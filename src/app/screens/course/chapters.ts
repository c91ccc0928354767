import { chapters } from 'virtual:levels';
import type { ChapterId } from '#levels';

/** Groups levels by chapter, in teaching order. Empty chapters are included. */
export function groupByChapter<Level extends { readonly chapter: ChapterId }>(
  levels: readonly Level[],
): readonly { readonly id: ChapterId; readonly levels: readonly Level[] }[] {
  return chapters.map((id) => ({ id, levels: levels.filter(({ chapter }) => chapter === id) }));
}

/** Returns a level's row letter and its number in that row. The fifth level of the second chapter is `B5`. */
export function getRackPosition(chapter: ChapterId, index: number): string {
  return `${String.fromCharCode('A'.charCodeAt(0) + chapters.indexOf(chapter))}${index + 1}`;
}
