import { chapters, levelIndex } from 'virtual:levels';

/** The built-in levels in teaching order: by chapter, and by level number within a chapter. */
export const levelsInTeachingOrder = levelIndex.toSorted(
  (a, b) => chapters.indexOf(a.chapter) - chapters.indexOf(b.chapter),
);
