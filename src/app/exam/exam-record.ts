import type { Exam } from '#exam';
import {
  type Act,
  advanceExam,
  attemptsLeft,
  type ExamResult,
  type Sitting,
  sittingSchema,
  type TimeUsed,
} from '#exam';
import type { Keeper } from '../store/keeper.ts';
import { isRecord } from '../store/parse.ts';
import { type Shared, share } from '../store/shared.ts';

/** An exam attempt in progress. */
export interface RunningExam extends TimeUsed {
  readonly sitting: Sitting;
  /** The digest of the question bank that the exam was drawn from. */
  readonly bank?: string;
}

/** The summary of a graded attempt. The details are in its evidence. */
export interface PastExam extends Pick<ExamResult, 'points' | 'isPassed'> {
  readonly number: string;
  readonly finishedAt: number;
}

/** The attempt history that the browser stores for one exam. */
export interface ExamRecord {
  readonly version: 1;
  /** The wall-clock start time of each attempt. */
  readonly begun: readonly number[];
  readonly running: RunningExam | null;
  readonly past: readonly PastExam[];
}

/** Opens an exam's record as a store that is synchronized across tabs. */
export const shareRecord = (keeper: Keeper, examId: string): Promise<Shared<ExamRecord>> =>
  share(keeper, `exam:${examId}`, parseRecord);

/** Parses a stored record from any release or source, discarding invalid data. */
export function parseRecord(value: unknown): ExamRecord {
  const record = isRecord(value) ? value : {};
  const listed = (key: string): readonly unknown[] => (Array.isArray(record[key]) ? record[key] : []);
  return {
    version: 1,
    begun: listed('begun').filter((at): at is number => typeof at === 'number'),
    running: parseRunning(record['running']),
    past: listed('past').filter(
      (one): one is PastExam =>
        isRecord(one) && typeof one['number'] === 'string' && typeof one['points'] === 'number',
    ),
  };
}

function parseRunning(value: unknown): RunningExam | null {
  if (!isRecord(value)) return null;
  const { usedMs, seenAt, bank } = value;
  const sitting = sittingSchema.safeParse(value['sitting']);
  if (!sitting.success || typeof usedMs !== 'number' || typeof seenAt !== 'number') return null;
  return { sitting: sitting.data, usedMs, seenAt, ...(typeof bank === 'string' ? { bank } : {}) };
}

/**
 * Updates the elapsed time and applies the action, if any. At the time limit, the exam ends and the action is
 * ignored.
 */
export function afterTime(record: ExamRecord, exam: Exam, time: TimeUsed, act: Act | null): ExamRecord {
  const { running } = record;
  if (running === null || running.sitting.finishedAt !== null) return record;
  return { ...record, running: { ...running, ...advanceExam(running, exam, time, act) } };
}

/** Starts an attempt, unless one is already in progress or the attempt limit has been reached. */
export function startAttempt(
  record: ExamRecord,
  exam: Exam,
  attempt: Pick<RunningExam, 'sitting' | 'bank'>,
  now: number,
): ExamRecord {
  if (record.running !== null || attemptsLeft(exam, record.begun, now).left === 0) return record;
  return { ...record, begun: [...record.begun, now], running: { ...attempt, usedMs: 0, seenAt: now } };
}
