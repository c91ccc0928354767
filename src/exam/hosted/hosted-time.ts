import { applyExamAction, type ExamAction, type ExamAttempt } from '../exam-attempt.ts';
import { type Exam, getTimeLimitMs } from '../exam-schema.ts';

/** A grace period for submissions that were in transit when time ran out. */
export const GRACE_MS = 20_000;

/** When an exam session opens and closes, by the server's clock. */
export interface ExamAvailabilityWindow {
  readonly from: number;
  readonly until: number;
}

/** A candidate's start time, by the server's clock, and their extra time. */
export interface CandidateTiming {
  readonly begunAt: number;
  readonly extraMinutes: number;
}

/** Returns when a candidate's time runs out. Extra time can extend past the end of the exam session. */
export function getCandidateDeadline(
  { begunAt, extraMinutes }: CandidateTiming,
  exam: Pick<Exam, 'minutes'>,
  { until }: Pick<ExamAvailabilityWindow, 'until'>,
): number {
  return Math.min(begunAt + getTimeLimitMs(exam), until) + extraMinutes * 60_000;
}

/** An action and the elapsed exam time that the candidate's browser reported for it. */
export interface TimedExamAction {
  readonly at: number;
  readonly act: ExamAction;
}

/** A timed action and the wall-clock time at which the server received it. */
export interface ReceivedExamAction extends TimedExamAction {
  readonly arrived: number;
}

export const applyExamActions = (initial: ExamAttempt, actions: readonly TimedExamAction[]): ExamAttempt =>
  actions.reduce((attempt, { at, act }) => applyExamAction(attempt, act, at), initial);

/**
 * Returns the submissions that arrived on time, or all of them if the instructor accepts late submissions.
 */
export function filterAcceptedSubmissions<T extends { readonly arrived: number }>(
  all: readonly T[],
  endsAt: number,
  countsLate: boolean,
): readonly T[] {
  return countsLate ? all : all.filter(({ arrived }) => arrived <= endsAt + GRACE_MS);
}

/**
 * Applies the accepted actions and finishes the attempt. The browser's timestamps are not trusted, so each is
 * capped at the arrival time and at the deadline.
 */
export function finalizeExamAttempt(
  initial: ExamAttempt,
  actions: readonly ReceivedExamAction[],
  { begunAt, endsAt }: { readonly begunAt: number; readonly endsAt: number },
): ExamAttempt {
  const durationMs = Math.max(0, endsAt - begunAt);
  const clamped = actions.map(({ at, arrived, act }) => ({
    act,
    at: Math.max(0, Math.min(at, arrived - begunAt, durationMs)),
  }));
  return applyExamActions(initial, [...clamped, { at: durationMs, act: { act: 'finish' } }]);
}
