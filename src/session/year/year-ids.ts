/** Returns the challenge whose year has this level ID, or null if the ID is not that of a year. */
export const toChallengeId = (levelId: string): string | null => /^(.+)\.year$/.exec(levelId)?.[1] ?? null;
