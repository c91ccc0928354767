import { MINUTE_MS } from '#kernel';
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

/** The session settings that determine deadlines and that the instructor can change. */
export interface ExamSchedule {
  readonly until: number;
  /** Extra time for every candidate, in addition to their individual extra time. */
  readonly sharedExtraMinutes?: number;
  /** When the instructor closed the session. Shared extra time does not run past this time. */
  readonly closedAt?: number | undefined;
}

/** A schedule and the schedules that it replaced, oldest first. */
export interface ExamScheduleHistory extends ExamSchedule {
  readonly pastSchedules?: readonly (ExamSchedule & { readonly replacedAt: number })[];
}

/**
 * Returns a candidate's deadline and total extra time. A schedule change never resumes an exam that had
 * ended, because the candidate may have seen the answer key. It also never moves a deadline into the past,
 * which would make stored answers late.
 */
export function getCandidateTimeAllowance(
  { begunAt, extraMinutes }: CandidateTiming,
  exam: Pick<Exam, 'minutes'>,
  history: ExamScheduleHistory,
): { readonly endsAt: number; readonly extraMinutes: number } {
  const regularEnd = begunAt + getTimeLimitMs(exam);
  const allowanceUnder = (schedule: ExamSchedule, earliest: number) => {
    const { until, sharedExtraMinutes = 0, closedAt = Number.POSITIVE_INFINITY } = schedule;
    const sharedEnd = Math.min(Math.min(regularEnd, until) + sharedExtraMinutes * MINUTE_MS, closedAt);
    const endsAt = Math.max(earliest, sharedEnd + extraMinutes * MINUTE_MS);
    const usable = Math.ceil((endsAt - regularEnd) / MINUTE_MS);
    return { endsAt, extraMinutes: Math.max(usable, sharedExtraMinutes + extraMinutes) };
  };
  let earliest = 0;
  for (const past of history.pastSchedules ?? []) {
    if (past.replacedAt <= begunAt) continue;
    const allowance = allowanceUnder(past, earliest);
    if (allowance.endsAt + GRACE_MS < past.replacedAt) return allowance;
    earliest = Math.min(allowance.endsAt, past.replacedAt);
  }
  return allowanceUnder(history, earliest);
}

/** Returns when a candidate's time runs out. Extra time can extend past the end of the exam session. */
export const getCandidateDeadline = (
  timing: CandidateTiming,
  exam: Pick<Exam, 'minutes'>,
  history: ExamScheduleHistory,
): number => getCandidateTimeAllowance(timing, exam, history).endsAt;

/**
 * Returns the settings with a new closing time or new shared extra time. A closing time that is not in the
 * future closes the session at `now`.
 */
export function changeExamSchedule<Settings extends ExamScheduleHistory>(
  settings: Settings,
  change: { readonly until: number } | { readonly sharedExtraMinutes: number },
  now: number,
): Settings {
  const { until, sharedExtraMinutes = 0, closedAt, pastSchedules = [] } = settings;
  const before = { until, sharedExtraMinutes, closedAt };
  const isClosing = 'until' in change && change.until <= now;
  const after = isClosing
    ? { ...before, until: Math.min(until, now), closedAt: closedAt ?? now }
    : { ...before, ...change, closedAt: 'until' in change ? undefined : closedAt };
  if (JSON.stringify(after) === JSON.stringify(before)) return settings;
  return { ...settings, ...after, pastSchedules: [...pastSchedules, { ...before, replacedAt: now }] };
}

/** A change to one candidate's extension. Without `extendedUntil`, it removes the extension. */
export interface ExtensionChange {
  readonly at: number;
  readonly extendedUntil?: number | undefined;
}

/**
 * Returns the settings as they apply to a candidate whose extension postpones the closing time. Each change
 * of the extension enters the schedule history, so an extension never resumes an exam that had ended.
 *
 * @param changes oldest first
 */
export function applyExtensions<Settings extends ExamScheduleHistory>(
  settings: Settings,
  changes: readonly ExtensionChange[],
): Settings {
  if (changes.length === 0) return settings;
  const { pastSchedules = [] } = settings;
  const scheduleBefore = (time: number): ExamSchedule => {
    const shared = pastSchedules.find(({ replacedAt }) => replacedAt >= time) ?? settings;
    const { until, sharedExtraMinutes = 0, closedAt } = shared;
    const extendedUntil = changes.findLast(({ at }) => at < time)?.extendedUntil ?? until;
    return extendedUntil > until
      ? { until: extendedUntil, sharedExtraMinutes, closedAt: undefined }
      : { until, sharedExtraMinutes, closedAt };
  };
  const times = [...pastSchedules.map(({ replacedAt }) => replacedAt), ...changes.map(({ at }) => at)];
  return {
    ...settings,
    ...scheduleBefore(Number.POSITIVE_INFINITY),
    pastSchedules: times.sort((a, b) => a - b).map((time) => ({ ...scheduleBefore(time), replacedAt: time })),
  };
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
