/** Returns the challenge to which the level ID of a year in production belongs, or null for any other level. */
export const findYearChallengeId = (levelId: string): string | null =>
  /^(.+)\.year$/.exec(levelId)?.[1] ?? null;
