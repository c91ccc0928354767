import { applyExamAction, type ExamAction, type ExamAttempt } from './exam-attempt.ts';
import { type Exam, getTimeLimitMs } from './exam-schema.ts';

/** The elapsed exam time, and the wall-clock time at which it was recorded. */
export interface ElapsedExamTime {
  readonly usedMs: number;
  readonly seenAt: number;
}

/**
 * Returns the elapsed time when a candidate resumes an exam. Setting the clock back does not restore any
 * time.
 */
export function getElapsedOnResume(
  { usedMs, seenAt }: ElapsedExamTime,
  now: number,
  exam: Pick<Exam, 'saveAndReturn'>,
): number {
  return exam.saveAndReturn ? usedMs : usedMs + Math.max(0, now - seenAt);
}

/**
 * Advances the exam timer and applies an action. At the time limit, the exam ends and the action is ignored.
 */
export function advanceTimerAndApplyAction(
  current: ElapsedExamTime & { readonly sitting: ExamAttempt },
  exam: Pick<Exam, 'minutes'>,
  time: ElapsedExamTime,
  action: ExamAction | null,
): ElapsedExamTime & { readonly sitting: ExamAttempt } {
  // Never move the timer back, because another tab may be ahead.
  const usedMs = Math.min(getTimeLimitMs(exam), Math.max(current.usedMs, time.usedMs));
  const done = usedMs === getTimeLimitMs(exam) ? ({ act: 'finish' } as const) : action;
  const sitting = done === null ? current.sitting : applyExamAction(current.sitting, done, usedMs);
  // An exam that expired while the candidate was away ended at its time limit, not on their return.
  const expiredAt = time.seenAt - Math.max(0, time.usedMs - usedMs);
  return { sitting, usedMs, seenAt: Math.min(time.seenAt, Math.max(current.seenAt, expiredAt)) };
}

/** The number of attempts remaining. If it is 0, `againAt` is when the next attempt becomes available. */
export interface RemainingAttempts {
  readonly left: number;
  readonly againAt: number | null;
}

/** Returns how many attempts remain, given the wall-clock start times of earlier attempts. */
export function getRemainingAttempts(
  { attempts: { count, waitHours } }: Pick<Exam, 'attempts'>,
  startTimes: readonly number[],
  now: number,
): RemainingAttempts {
  const waitMs = waitHours * 3_600_000;
  const recent = clampStartTimes(startTimes, now)
    .filter((at) => now - at < waitMs)
    .toSorted((a, b) => a - b);
  const left = Math.max(0, count - recent.length);
  return { left, againAt: left > 0 ? null : (recent[recent.length - count] ?? now) + waitMs };
}

/**
 * Clamps future start times to `now`, so that correcting a wrong clock cannot lock a candidate out for years.
 */
export function clampStartTimes(startTimes: readonly number[], now: number): readonly number[] {
  return startTimes.map((at) => Math.min(at, now));
}
