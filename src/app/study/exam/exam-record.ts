import type { Exam } from '#exam';
import {
  advanceTimerAndApplyAction,
  type ElapsedExamTime,
  type ExamAction,
  type ExamAttempt,
  type ExamResult,
  examAttemptSchema,
  getRemainingAttempts,
} from '#exam';
import { isRecord } from '#kernel';
import { type CrossTabStore, openCrossTabStore } from '../../platform/store/cross-tab-store.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import { lmsLaunch } from './lms-launch.ts';

/** An exam attempt in progress. */
export interface RunningExam extends ElapsedExamTime {
  readonly sitting: ExamAttempt;
  /** The digest of the question bank that the exam was drawn from. */
  readonly bank?: string;
}

/** The summary of a graded attempt. The details are in its evidence. */
export interface PastAttemptSummary extends Pick<ExamResult, 'points' | 'isPassed'> {
  readonly number: string;
  readonly finishedAt: number;
}

/** The attempt history that the browser stores for one exam. */
export interface ExamRecord {
  readonly version: 1;
  /** The wall-clock start time of each attempt. */
  readonly begun: readonly number[];
  readonly running: RunningExam | null;
  readonly past: readonly PastAttemptSummary[];
}

/** Opens an exam's record as a store that is synchronized across tabs. */
export const openExamRecord = (store: KeyValueStore, examId: string): Promise<CrossTabStore<ExamRecord>> =>
  openCrossTabStore(store, `exam:${examId}`, parseExamRecord);

/** Parses a stored record from any release or source, discarding invalid data. */
export function parseExamRecord(value: unknown): ExamRecord {
  const record = isRecord(value) ? value : {};
  const listed = (key: string): readonly unknown[] => (Array.isArray(record[key]) ? record[key] : []);
  return {
    version: 1,
    begun: listed('begun').filter((at): at is number => typeof at === 'number'),
    running: parseRunning(record['running']),
    past: listed('past').filter(
      (one): one is PastAttemptSummary =>
        isRecord(one) && typeof one['number'] === 'string' && typeof one['points'] === 'number',
    ),
  };
}

function parseRunning(value: unknown): RunningExam | null {
  if (!isRecord(value)) return null;
  const { usedMs, seenAt, bank } = value;
  const sitting = examAttemptSchema.safeParse(value['sitting']);
  if (!sitting.success || typeof usedMs !== 'number' || typeof seenAt !== 'number') return null;
  return { sitting: sitting.data, usedMs, seenAt, ...(typeof bank === 'string' ? { bank } : {}) };
}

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
