import { type Adjustment, adjustOptions, adjustPolicy } from './adjustment.ts';
import type { AttemptResult, UngradedReason } from './attempt-result.ts';
import type { GradingPolicy, GradingRule } from './class-record.ts';
import type { DeskProgress } from './desk-progress.ts';
import type { CourseActivity, Grade, GradebookCell } from './gradebook.ts';

/** Whether an attempt was played to the end and verified, as opposed to restarted or undone. */
export const isFinishedAttempt = ({ score, row }: AttemptResult): boolean =>
  score !== null && row?.outcome !== 'running';

/** Whether an attempt has a grade and counts toward the attempt limit. */
export const isGradableAttempt = (result: AttemptResult): boolean =>
  isFinishedAttempt(result) || (result.score !== null && result.ending !== undefined);

/** @param used the number of earlier attempts that count toward the limit */
export function findUngradedReason(
  { closedAt, dueAt, attemptLimit }: GradingPolicy,
  endedAt: number,
  used: number,
): UngradedReason | null {
  if (dueAt !== undefined && endedAt > dueAt) return 'overdue';
  if (closedAt !== undefined && endedAt > closedAt) return 'closed';
  return attemptLimit !== undefined && used >= attemptLimit ? 'attemptLimit' : null;
}

/** Returns the reason for each gradable attempt that the policy excludes, by attempt number. */
export function findUngradedAttempts(
  attempts: readonly AttemptResult[],
  policy: GradingPolicy,
): ReadonlyMap<number, UngradedReason> {
  return new Map(
    attempts.filter(isGradableAttempt).flatMap(({ attempt, endedAt = 0 }, index) => {
      const reason = findUngradedReason(policy, endedAt, index);
      return reason === null ? [] : [[attempt, reason] as const];
    }),
  );
}

/** Describes the prospects of the attempt that follows `attempts`, if it ends at `now`. */
export function getGradingOutlook(
  attempts: readonly AttemptResult[],
  policy: GradingPolicy,
  now: number,
): { readonly notice?: UngradedReason; readonly attemptsLeft?: number } {
  // A run that was graded as it stood can still be continued if the lab is open.
  const isOpen = ({ ending, laterPoints }: AttemptResult) =>
    ending === 'unfinished' && laterPoints === undefined;
  const used = attempts.filter((one) => isGradableAttempt(one) && !isOpen(one)).length;
  const notice = findUngradedReason(policy, now, used);
  if (notice !== null) return { notice };
  return policy.attemptLimit === undefined ? {} : { attemptsLeft: policy.attemptLimit - used };
}

/** Sorts runs by downtime. A year that got further comes first, because a shorter one has had fewer failures. */
export function compareDowntime(a: DeskProgress | null, b: DeskProgress | null): number {
  if (a?.year === undefined || b?.year === undefined) return (a?.lostUserMs ?? 0) - (b?.lostUserMs ?? 0);
  const unfinishedLast = Number(a.outcome === 'running') - Number(b.outcome === 'running');
  return unfinishedLast || b.now - a.now || a.year.downtimeMinutes - b.year.downtimeMinutes;
}

/**
 * Selects the attempt that is graded among those that the policy admits. Among attempts with
 * equal points, the best is the one with the least downtime.
 */
export function selectCountedAttempt(
  attempts: readonly AttemptResult[],
  rule: GradingRule,
  policy: GradingPolicy = {},
): AttemptResult | null {
  const ungraded = findUngradedAttempts(attempts, policy);
  const eligible = attempts.filter((one) => isGradableAttempt(one) && !ungraded.has(one.attempt));
  if (rule !== 'best') return eligible.at(rule === 'first' ? 0 : -1) ?? null;
  const [best = null] = eligible.toSorted(
    (a, b) => (b.score?.points ?? 0) - (a.score?.points ?? 0) || compareDowntime(a.row, b.row),
  );
  return best;
}

export const getCountedAttempt = ({ attempts, counted }: GradebookCell): AttemptResult | undefined =>
  attempts.find(({ attempt }) => attempt === counted);

/** Whether a trainee has started an activity but has not finished any attempt. */
export const isUnfinished = (cell: GradebookCell | null | undefined): boolean =>
  cell != null &&
  (cell.exam === undefined ? !cell.attempts.some(isFinishedAttempt) : cell.exam === 'running');

/** Whether a trainee has started a lab. Reading its briefing does not count, nor does practice after it has ended. */
export function hasStartedInTime(
  { grading }: CourseActivity,
  cell: GradebookCell | null | undefined,
  grade: Grade | undefined,
): boolean {
  if (cell == null || cell.isUnstarted) return false;
  if (grading.version !== 2) return true;
  // Once a grade is due, any run that was started has a record.
  return grade?.status !== 'unused' && (grade?.status !== 'missing' || cell.attempts.length > 0);
}

/** Whether the instructor has opened the activity at some point. */
export const isAssigned = ({ state, grading }: CourseActivity): boolean =>
  state !== 'closed' || grading.openedAt !== undefined;

/** Whether the graded attempt passed. In a lab, any medal passes, regardless of the points. */
export const hasPassed = (cell: GradebookCell): boolean =>
  typeof cell.exam === 'object'
    ? cell.exam.isPassed
    : (getCountedAttempt(cell)?.score?.medal ?? 'none') !== 'none';

/** Whether a result is reported as passed or not. That of a pretest, a posttest or an ungraded lab is not. */
export const hasPassMark = (
  { kind, assessment }: Pick<CourseActivity, 'kind' | 'assessment'>,
  grade: Grade | undefined,
): boolean => assessment === undefined && (kind !== 'lab' || grade?.status !== 'ungraded');

/** Returns an activity as one trainee sees it at the wall-clock time `now`. */
export function adjustActivity(
  activity: CourseActivity,
  adjustment: Adjustment | undefined,
  now: number,
): CourseActivity {
  if (adjustment === undefined) return activity;
  const grading = adjustPolicy(activity.grading, adjustment);
  const { dueAt, attemptLimit: attempts } = grading;
  const isReopened = activity.grading.closedAt !== grading.closedAt && now <= (dueAt ?? 0);
  return {
    ...activity,
    grading,
    state: isReopened ? 'open' : activity.state,
    settings: { ...adjustOptions(activity.settings, adjustment), dueAt, attempts },
  };
}
