import { simVersion } from '#domain';
import type { QuestionBank } from '#exam';
import { serializeCanonical } from '#kernel';
import type { CompiledLevel } from '#levels';
import { instantiateLevel, listRunSegments, type RecordedRun, type SaveFile } from '#session';
import { loadArchivedLevel, loadArchivedQuestions } from './load-archive.ts';
import { releases } from './releases.ts';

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
  // A level can be edited without a rule change, so this includes the releases that have the current rules.
  for (const release of releases.filter((one) => one.simVersion === rules)) {
    const level = await loadArchivedLevel(release, played.levelId);
    if (level !== null && matches(level)) return level;
  }
  return fallback;
}

/**
 * Loads the released question banks, newest first. Because a custom exam can draw retired questions, each bank
 * is followed by a version that includes the questions that were retired at the time.
 */
export async function* loadArchivedQuestionBanks(): AsyncGenerator<QuestionBank> {
  for (const release of releases) {
    const { questions, retired } = await loadArchivedQuestions(release);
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
