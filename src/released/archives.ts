import { simVersion } from '#domain';
import type { QuestionBank } from '#exam';
import { serializeCanonical } from '#kernel';
import type { CompiledLevel } from '#levels';
import { instantiateLevel, listRunSegments, type RecordedRun, type SaveFile } from '#session';
import type { Archive, ArchivedEngine } from './archive-types.ts';

/** Archived releases, newest first. Each part is a separate module that is loaded on first use. */
const archives: readonly Archive[] = [
  {
    simVersion: 11,
    engine: () => import('./archive/engine-265d97c9.js'),
    levels: () => import('./archive/levels-265d97c9.js'),
    questions: () => import('./archive/questions-265d97c9.js'),
  },
  {
    simVersion: 10,
    engine: () => import('./archive/engine-8a3d0fce.js'),
    levels: () => import('./archive/levels-8a3d0fce.js'),
    questions: () => import('./archive/questions-8a3d0fce.js'),
  },
];

export async function loadArchivedEngine(rules: number): Promise<ArchivedEngine | null> {
  const archive = archives.find((one) => one.simVersion === rules);
  return archive === undefined ? null : (await archive.engine()).engine;
}

interface PlayedLevel extends Pick<SaveFile, 'levelId' | 'levelHash' | 'seed'> {
  /**
   * The copy of the level stored with the run, if any. Its solution must also match, because it affects the
   * medal.
   */
  readonly level?: CompiledLevel;
}

/** Finds the version of a level that a run started on: `current`, or one that was released with the run's first rules. */
export async function findPlayedLevel(
  current: CompiledLevel | null,
  played: PlayedLevel,
  run: RecordedRun,
): Promise<CompiledLevel | null> {
  const matches = (level: CompiledLevel) => {
    const { id, hash, reference } = instantiateLevel(level, played.seed);
    return (
      id === played.levelId &&
      hash === played.levelHash &&
      serializeCanonical(reference) === serializeCanonical(played.level?.reference ?? reference)
    );
  };
  const rules = listRunSegments(run)[0]?.simVersion;
  const fallback = current !== null && matches(current) ? current : null;
  if (fallback !== null && rules === simVersion) return fallback;
  for (const archive of archives.filter((one) => one.simVersion === rules)) {
    const level = (await archive.levels()).levels.find(matches);
    if (level !== undefined) return level;
  }
  return fallback;
}

/**
 * Loads the released question banks, newest first. Because a custom exam can draw retired questions, each bank
 * is followed by a version that includes the questions that were retired at the time.
 */
export async function* loadArchivedQuestionBanks(): AsyncGenerator<QuestionBank> {
  for (const archive of archives) {
    const { questions, retired } = await archive.questions();
    yield questions;
    if (retired) yield { ...questions, items: [...questions.items, ...retired] };
  }
}

/** Finds the newest released question bank that satisfies a condition. */
export async function findArchivedQuestionBank(
  matches: (bank: QuestionBank) => boolean,
): Promise<QuestionBank | null> {
  for await (const bank of loadArchivedQuestionBanks()) if (matches(bank)) return bank;
  return null;
}
