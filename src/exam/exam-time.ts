import { type Exam, limitOf } from './exam-schema.ts';
import { type Act, afterAct, type Sitting } from './sitting.ts';

/** How much of an exam's time was used, and what the clock on the wall said then. */
export interface TimeUsed {
  readonly usedMs: number;
  readonly seenAt: number;
}

/** The time that was used when somebody comes back. A clock that was set back gives none of it back. */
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

/** How often an exam can still be begun; when there is none left, from when on there is. */
export interface AttemptsLeft {
  readonly left: number;
  readonly againAt: number | null;
}

/** `begun`: when it was begun before, by the clock on the wall. */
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

/** The same beginnings where none lies in the future: a clock that was set right must not make anybody wait for years. */
export function notLater(begun: readonly number[], now: number): readonly number[] {
  return begun.map((at) => Math.min(at, now));
}
