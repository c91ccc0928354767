/** The course chapters, in course map order. Levels are assigned to chapters by topic. */
export const chapters = ['foundation', 'life', 'design', 'change', 'cases', 'call'] as const;

export type ChapterId = (typeof chapters)[number];

/** The chapter for a level that does not specify one. */
export const defaultChapter = 'change' satisfies ChapterId;
