import { dequal } from 'dequal';
import { type ExamEvidence, examEvidenceSchema, hasValidChecksum } from '#exam';
import { openCrossTabStore } from '../store/cross-tab-store.ts';
import type { KeyValueStore } from '../store/key-value-store.ts';
import { defaultSettings, type Settings } from '../store/settings.ts';
import { findKeyRule, type RecordMerge } from '../store/store-keys.ts';
import { dropFutureEntries, mergeAnswerHistories, parseAnswerHistory } from './answer-history.ts';
import { mergeFindingHistories, parseFindingHistory } from './finding-history.ts';
import { parseAssessments, parseQuiz, type Quiz } from './quiz.ts';
import { mergeReviewSchedules, parseReviewSchedule } from './review-schedule.ts';
import { parseTaskIds } from './solved-tasks.ts';
import { mergeExamRecords, parseExamRecord } from './stored-exam.ts';

/** Returns the value to store, which is `mine` itself if the file adds nothing. */
type Merge = (mine: unknown, theirs: unknown) => unknown;

const parsed =
  <T>(parse: (value: unknown) => T, combine: (mine: T, theirs: T) => T): Merge =>
  (mine, theirs) => {
    const merged = combine(parse(mine), parse(theirs));
    return dequal(merged, parse(mine)) ? mine : merged;
  };

/** Takes each setting that still has its default value in this browser from the file. */
export function mergeSettings(mine: Settings, theirs: Settings): Settings {
  const changed = Object.entries(mine).filter(
    ([name, value]) => !dequal(value, defaultSettings[name as keyof Settings]),
  );
  return { ...theirs, ...Object.fromEntries(changed) };
}

/** Keeps the browser's quiz, unless the file has the same quiz at a later question. */
function pickFurtherQuiz<T extends Quiz | null | undefined>(mine: T, theirs: T): T {
  if (!mine || !theirs) return mine ?? theirs;
  const isFurther = !mine.isFinished && (theirs.isFinished || theirs.submitted > mine.submitted);
  return theirs.seed === mine.seed && isFurther ? theirs : mine;
}

/** Returns undamaged evidence, or null. */
export function parseEvidence(value: unknown): ExamEvidence | null {
  const { data } = examEvidenceSchema.safeParse(value);
  return data !== undefined && hasValidChecksum(data) ? data : null;
}

const merges: Readonly<Record<RecordMerge, Merge>> = {
  keepOwn: (mine, theirs) => mine ?? theirs,
  newerCard: parsed(parseReviewSchedule, mergeReviewSchedules),
  allAnswers: parsed(parseAnswerHistory, (mine, theirs) =>
    mergeAnswerHistories(mine, dropFutureEntries(theirs, Date.now())),
  ),
  allFindings: parsed(parseFindingHistory, mergeFindingHistories),
  allIds: parsed(parseTaskIds, (mine, theirs) => [...new Set([...mine, ...theirs])]),
  furtherQuiz: parsed(parseQuiz, pickFurtherQuiz),
  furtherTests: parsed(parseAssessments, (mine, theirs) => {
    // A posttest must use a different form from its pretest, so tests with different pretests are not mixed.
    if (mine === null || theirs?.pretest.seed !== mine.pretest.seed) return mine ?? theirs;
    const posttest = pickFurtherQuiz(mine.posttest, theirs.posttest);
    return { pretest: pickFurtherQuiz(mine.pretest, theirs.pretest), ...(posttest && { posttest }) };
  }),
  allAttempts: parsed(parseExamRecord, mergeExamRecords),
  validEvidence: parsed(parseEvidence, (mine, theirs) => mine ?? theirs),
};

/** Merges a file's `study` field by the rules in `storeKeys`. Other keys and invalid values are ignored. */
export async function mergeStudyRecords(
  storage: KeyValueStore,
  study: Readonly<Record<string, unknown>>,
): Promise<void> {
  for (const [key, theirs] of Object.entries(study)) {
    const rule = findKeyRule(key);
    if (rule?.field !== 'study' || !(rule.merge in merges)) continue;
    const store = await openCrossTabStore(storage, key, (value) => value);
    await store.change((mine) => merges[rule.merge as RecordMerge](mine, theirs));
  }
}
