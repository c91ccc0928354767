import {
  bestRecords,
  betterMedal,
  getLevelProgress,
  type LevelProgress,
  mergePathProgress,
  type Progress,
  pickBestDesign,
} from './progress.ts';

/** Keeps the better result for each level, so that an import never removes progress. */
export function mergeProgress(mine: Progress, theirs: Progress): Progress {
  const levels: Record<string, LevelProgress> = { ...mine.levels };
  for (const [levelId, their] of Object.entries(theirs.levels)) {
    const own = getLevelProgress(mine, levelId);
    const bests = [own.bestLostUserMs, their.bestLostUserMs].filter((best) => best !== null);
    levels[levelId] = {
      medal: betterMedal(own.medal, their.medal),
      bestLostUserMs: bests.length === 0 ? null : Math.min(...bests),
      runs: Math.max(own.runs, their.runs),
      wins: Math.max(own.wins, their.wins),
      ...bestRecords(own, their),
      ...pickBestDesign(own, their),
    };
  }
  return { version: 1, levels, ...mergePathProgress(mine, theirs) };
}
