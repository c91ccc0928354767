import { type Exam, limitOf } from './exam-schema.ts';
import { type Act, afterAct, type Sitting } from './sitting.ts';

/** The elapsed exam time, and the wall-clock time at which it was recorded. */
export interface TimeUsed {
  readonly usedMs: number;
  readonly seenAt: number;
}

/**
 * Returns the elapsed time when a candidate resumes an exam. Setting the clock back does not restore any
 * time.
 */
export function usedOnReturn(
  { usedMs, seenAt }: TimeUsed,
  now: number,
  exam: Pick<Exam, 'saveAndReturn'>,
): number {
  return exam.saveAndReturn ? usedMs : usedMs + Math.max(0, now - seenAt);
}

/** Advances the exam timer and applies an action. At the time limit, the exam ends and the action is ignored. */
export function advanceExam(
  current: TimeUsed & { readonly sitting: Sitting },
  exam: Pick<Exam, 'minutes'>,
  time: TimeUsed,
  act: Act | null,
): TimeUsed & { readonly sitting: Sitting } {
  // Another tab may be ahead.
  const usedMs = Math.min(limitOf(exam), Math.max(current.usedMs, time.usedMs));
  const done = usedMs === limitOf(exam) ? ({ act: 'finish' } as const) : act;
  const sitting = done === null ? current.sitting : afterAct(current.sitting, done, usedMs);
  return { sitting, usedMs, seenAt: time.seenAt };
}

/** The number of attempts remaining. If it is 0, `againAt` is when the next attempt becomes available. */
export interface AttemptsLeft {
  readonly left: number;
  readonly againAt: number | null;
}

/** @param startTimes the wall-clock start times of earlier attempts */
export function attemptsLeft(
  { attempts: { count, waitHours } }: Pick<Exam, 'attempts'>,
  begun: readonly number[],
  now: number,
): AttemptsLeft {
  const waitMs = waitHours * 3_600_000;
  const recent = notLater(begun, now)
    .filter((at) => now - at < waitMs)
    .toSorted((a, b) => a - b);
  const left = Math.max(0, count - recent.length);
  return { left, againAt: left > 0 ? null : (recent[recent.length - count] ?? now) + waitMs };
}

/**
 * Clamps future start times to `now`, so that correcting a wrong clock cannot lock a candidate out for years.
 */
export function notLater(begun: readonly number[], now: number): readonly number[] {
  return begun.map((at) => Math.min(at, now));
}
