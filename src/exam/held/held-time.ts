import { type Exam, limitOf } from '../exam-schema.ts';
import { type Act, afterAct, type Sitting } from '../sitting.ts';

/** A grace period for submissions that were in transit when time ran out. */
export const GRACE_MS = 20_000;

/** When an exam session opens and closes, by the server's clock. */
export interface ExamWindow {
  readonly from: number;
  readonly until: number;
}

/** A candidate's start time, by the server's clock, and their extra time. */
export interface CandidateTime {
  readonly begunAt: number;
  readonly extraMinutes: number;
}

/** Returns when a candidate's time runs out. Extra time can extend past the end of the exam session. */
export function endOf(
  { begunAt, extraMinutes }: CandidateTime,
  exam: Pick<Exam, 'minutes'>,
  { until }: Pick<ExamWindow, 'until'>,
): number {
  return Math.min(begunAt + limitOf(exam), until) + extraMinutes * 60_000;
}

/** An action and the elapsed exam time that the candidate's browser reported for it. */
export interface TimedAct {
  readonly at: number;
  readonly act: Act;
}

/** A timed action and the wall-clock time at which the server received it. */
export interface ArrivedAct extends TimedAct {
  readonly arrived: number;
}

export const afterActs = (begun: Sitting, acts: readonly TimedAct[]): Sitting =>
  acts.reduce((sitting, { at, act }) => afterAct(sitting, act, at), begun);

/**
 * Returns the submissions that arrived on time, or all of them if the instructor accepts late submissions.
 */
export function countedInTime<T extends { readonly arrived: number }>(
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
export function endedSitting(
  begun: Sitting,
  acts: readonly ArrivedAct[],
  { begunAt, endsAt }: { readonly begunAt: number; readonly endsAt: number },
): Sitting {
  const lasted = Math.max(0, endsAt - begunAt);
  const believed = acts.map(({ at, arrived, act }) => ({
    act,
    at: Math.max(0, Math.min(at, arrived - begunAt, lasted)),
  }));
  return afterActs(begun, [...believed, { at: lasted, act: { act: 'finish' } }]);
}
