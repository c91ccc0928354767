import { type ElapsedExamTime, type ExamAttempt, type ExamResult, examAttemptSchema } from '#exam';
import { isRecord } from '#kernel';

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

/** Whether `other` shows that the attempt in progress in `record` was finished, and not continued afterward. */
function isFinishedIn(other: ExamRecord, { begun, running }: ExamRecord): boolean {
  const begunAt = begun.at(-1) ?? 0;
  return (
    other.begun.includes(begunAt) &&
    other.running?.sitting.seed !== running?.sitting.seed &&
    other.past.some(({ finishedAt }) => finishedAt >= (running?.seenAt ?? 0))
  );
}

/** Returns the record's attempt in progress, unless `mine` already has it or has ended it. */
export function findNewAttempt(mine: ExamRecord, { begun, running }: ExamRecord): RunningExam | null {
  return mine.begun.includes(begun.at(-1) ?? 0) ? null : running;
}

/**
 * Combines the results of two records. Only one attempt can be in progress. If each record has a different one,
 * the start of theirs is left out as well, so that a later import can still add it.
 */
export function mergeExamRecords(mine: ExamRecord, theirs: ExamRecord): ExamRecord {
  const own = isFinishedIn(theirs, mine) ? null : mine.running;
  const added = findNewAttempt(mine, theirs);
  const isFurther =
    own !== null && theirs.running?.sitting.seed === own.sitting.seed && theirs.running.usedMs > own.usedMs;
  const running = isFurther ? theirs.running : (own ?? added);
  const theirStarts = own !== null && added !== null ? theirs.begun.slice(0, -1) : theirs.begun;
  // The attempt in progress is identified by the last start time.
  const current = running === null ? [] : (own === null ? theirs : mine).begun.slice(-1);
  const earlier = [...new Set([...mine.begun, ...theirStarts])].filter((at) => !current.includes(at));
  const newResults = theirs.past.filter(({ number }) => mine.past.every((one) => one.number !== number));
  return {
    version: 1,
    begun: [...earlier.toSorted((a, b) => a - b), ...current],
    running,
    past: [...mine.past, ...newResults].toSorted((a, b) => a.finishedAt - b.finishedAt),
  };
}
