import { openCrossTabStore } from '../store/cross-tab-store.ts';
import type { KeyValueStore } from '../store/key-value-store.ts';
import {
  ANSWER_HISTORY_KEY,
  dropFutureEntries,
  mergeAnswerHistories,
  parseAnswerHistory,
} from './answer-history.ts';
import { FINDING_HISTORY_KEY, mergeFindingHistories, parseFindingHistory } from './finding-history.ts';
import { ASSESSMENTS_KEY, parseAssessments, parseQuiz, QUIZ_KEYS } from './quiz.ts';
import { mergeReviewSchedules, parseReviewSchedule } from './review-schedule.ts';
import { parseTaskIds, SOLVED_TASKS_KEY } from './solved-tasks.ts';

/** Merges the `study` section of a progress file. A test or quiz in this browser is kept. */
export async function importStudyData(
  storage: KeyValueStore,
  data: Readonly<Record<string, unknown>>,
): Promise<void> {
  const merge = async <T>(key: string, parse: (value: unknown) => T, combine: (mine: T, theirs: T) => T) => {
    if (data[key] === undefined) return;
    const store = await openCrossTabStore(storage, key, parse);
    await store.change((mine) => combine(mine, parse(data[key])));
  };
  await merge('practice', parseReviewSchedule, mergeReviewSchedules);
  await merge(ANSWER_HISTORY_KEY, parseAnswerHistory, (mine, theirs) =>
    mergeAnswerHistories(mine, dropFutureEntries(theirs, Date.now())),
  );
  for (const key of Object.values(QUIZ_KEYS)) await merge(key, parseQuiz, (mine, theirs) => mine ?? theirs);
  await merge(FINDING_HISTORY_KEY, parseFindingHistory, mergeFindingHistories);
  await merge(ASSESSMENTS_KEY, parseAssessments, (mine, theirs) => mine ?? theirs);
  await merge(SOLVED_TASKS_KEY, parseTaskIds, (mine, theirs) => [...new Set([...mine, ...theirs])]);
}
