import type { Stock } from '#exam';
import type { CompiledLevel } from '#levels';
import { dealLevel } from '#session';
import type { ArchivedEngine } from './archive-types.ts';

/** Archived releases, newest first. Each part is a separate module that is loaded on first use. */
const archives = [
  {
    simVersion: 10,
    engine: () => import('./archive/engine-8a3d0fce.js'),
    levels: () => import('./archive/levels-8a3d0fce.js'),
    questions: () => import('./archive/questions-8a3d0fce.js'),
  },
];

export async function loadArchivedEngine(simVersion: number): Promise<ArchivedEngine | null> {
  const archive = archives.find((one) => one.simVersion === simVersion);
  return archive === undefined ? null : (await archive.engine()).engine;
}

/** Finds the version of a level that a run was played on: `current` if it matches, otherwise a released one. */
export async function findPlayedLevel(
  current: CompiledLevel | null,
  run: { readonly levelId: string; readonly levelHash: string; readonly seed: number },
): Promise<CompiledLevel | null> {
  const matches = (level: CompiledLevel) =>
    level.id === run.levelId && dealLevel(level, run.seed).hash === run.levelHash;
  if (current !== null && matches(current)) return current;
  for (const archive of archives) {
    const level = (await archive.levels()).levels.find(matches);
    if (level !== undefined) return level;
  }
  return null;
}

/** Finds the newest released question bank that satisfies a condition. */
export async function findArchivedQuestions(matches: (bank: Stock) => boolean): Promise<Stock | null> {
  for (const archive of archives) {
    const { questions } = await archive.questions();
    if (matches(questions)) return questions;
  }
  return null;
}
