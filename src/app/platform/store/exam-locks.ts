import { isRecord } from '#kernel';

/** A hosted exam or quiz that is in progress in this browser. It locks the pages that could reveal answers. */
export interface ExamLock {
  readonly pin: string;
  /** The seat token. It identifies the lock, because a browser can join one PIN more than once. */
  readonly token: string;
  readonly coursePin?: string | undefined;
  readonly isQuiz: boolean;
  /** The deadline, by the server's clock. */
  readonly endsAt: number;
  /** How far the server's clock is ahead of the local clock. */
  readonly aheadMs: number;
}

export const EXAM_LOCKS_KEY = 'exam-locks';

export const parseExamLocks = (value: unknown): readonly ExamLock[] =>
  Array.isArray(value) ? value.filter((one) => isRecord(one) && typeof one['token'] === 'string') : [];
