import type { Exam } from '#exam';
import {
  advanceTimerAndApplyAction,
  type ElapsedExamTime,
  type ExamAction,
  getElapsedOnResume,
  getRemainingAttempts,
  getTimeLimitMs,
} from '#exam';
import { type ExamRecord, parseExamRecord, type RunningExam } from '../../platform/progress/stored-exam.ts';
import { type CrossTabStore, openCrossTabStore } from '../../platform/store/cross-tab-store.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import { lmsLaunch } from './lms-launch.ts';

export { type ExamRecord, parseExamRecord };

/** Opens an exam's record as a store that is synchronized across tabs. */
export const openExamRecord = (store: KeyValueStore, examId: string): Promise<CrossTabStore<ExamRecord>> =>
  openCrossTabStore(store, `exam:${examId}`, parseExamRecord);

/**
 * Updates the elapsed time and applies the action, if any. At the time limit, the exam ends and the action is
 * ignored.
 */
export function advanceExamRecord(
  record: ExamRecord,
  exam: Exam,
  time: ElapsedExamTime,
  action: ExamAction | null,
): ExamRecord {
  const { running } = record;
  if (running === null || running.sitting.finishedAt !== null) return record;
  return { ...record, running: { ...running, ...advanceTimerAndApplyAction(running, exam, time, action) } };
}

/** Whether an attempt's time has run out. It is graded when the candidate opens the exam again. */
export const hasExpired = (running: RunningExam, exam: Exam, now: number): boolean =>
  getElapsedOnResume(running, now, exam) >= getTimeLimitMs(exam);

/** Whether the attempt limit allows another attempt. In an LMS, the package and its launch mode decide. */
export function canStartAttempt({ begun }: ExamRecord, exam: Exam, now: number): boolean {
  const launch = lmsLaunch.get();
  if (launch !== null && launch.mode !== 'graded') return launch.mode === 'practice';
  return launch?.isOneSitting ? begun.length === 0 : getRemainingAttempts(exam, begun, now).left > 0;
}

/** Starts an attempt, unless one is already in progress or the attempt limit has been reached. */
export function startAttempt(
  record: ExamRecord,
  exam: Exam,
  attempt: Pick<RunningExam, 'sitting' | 'bank'>,
  now: number,
): ExamRecord {
  if (record.running !== null || !canStartAttempt(record, exam, now)) return record;
  return { ...record, begun: [...record.begun, now], running: { ...attempt, usedMs: 0, seenAt: now } };
}
