import { roundPercent } from '#kernel';
import { type AdjustmentRecord, getCutoff } from './adjustment.ts';
import { type GradingPolicy, getWeight } from './class-record.ts';
import type { CourseActivity, Grade, GradebookCell, GradeStatus } from './gradebook.ts';
import { isAssigned } from './grading.ts';
import type { KeptGrade } from './history.ts';

/** Whether a grade is part of the total. */
export const isCounted = ({ status }: Pick<Grade, 'status'>): boolean =>
  status === 'graded' || status === 'overridden' || status === 'missing';

/** Returns the weight with which a grade enters the total. */
export const getCountedWeight = (policy: GradingPolicy | undefined, grade: Grade): number =>
  isCounted(grade) ? getWeight(policy) : 0;

/** Whether a grade that is part of the total is not known yet. There is then no total. */
export const isTotalPending = (grades: readonly Grade[]): boolean =>
  grades.some(({ status, isResultPending }) => status === 'pending' && isResultPending);

const isOver = ({ grading }: CourseActivity, now: number): boolean =>
  now >= (getCutoff(grading) ?? Number.POSITIVE_INFINITY);

/** Whether work awaits verification or the instructor's decision, or an exam that has closed is being collected. */
function isAwaitingResult(activity: CourseActivity, cell: GradebookCell | null, now: number): boolean {
  if (cell === null) return false;
  if (cell.isVerifying || cell.lateWork?.isPending) return true;
  if (activity.grading.version !== 2) return false;
  const isRunning = (cell.sittings ?? [cell]).some(({ exam }) => exam === 'running');
  return cell.exam === 'unverified' || (isRunning && isOver(activity, now));
}

function getStatusWithoutGrade(activity: CourseActivity, now: number): GradeStatus {
  const { grading } = activity;
  if (!isAssigned(activity)) return 'notAssigned';
  if (grading.version !== 2) return 'missing';
  if (grading.isUnused) return 'unused';
  return isOver(activity, now) ? 'missing' : 'pending';
}

/** Whether a team member did nothing for the higher of two grades, or for both if they are equal. */
function hasTakenNoPart(cell: GradebookCell | null, kept: KeptGrade | null): boolean {
  const highest = Math.max(cell?.percent ?? -1, kept?.percent ?? -1);
  const sources = [cell, kept].filter((one) => one?.percent === highest);
  return sources.length > 0 && sources.every((one) => one?.tookNoPart);
}

/**
 * Determines whether and how an activity counts toward a trainee's total.
 *
 * @param activity the activity with the trainee's adjustment applied
 * @param history the trainee's adjustments, oldest first
 * @param kept the grade that was kept when earlier work was removed, which is a minimum until it is voided
 */
export function determineGrade(
  activity: CourseActivity,
  cell: GradebookCell | null,
  history: readonly AdjustmentRecord[],
  now: number,
  kept: KeptGrade | null = null,
): Grade {
  const { override, isExcused } = history.at(-1) ?? {};
  const calculated = cell?.percent ?? null;
  const isKeptHigher = kept !== null && (calculated === null || kept.percent > calculated);
  const isResultPending = override === undefined && isAwaitingResult(activity, cell, now);
  const isKept = override === undefined && !isResultPending && isKeptHigher;
  const percent = isResultPending ? null : (override ?? (isKept ? kept.percent : calculated));
  const getStatus = (): GradeStatus => {
    if (getWeight(activity.grading) === 0) return 'ungraded';
    if (isExcused) return 'excused';
    if (override !== undefined) return 'overridden';
    if (isResultPending) return 'pending';
    return percent === null ? getStatusWithoutGrade(activity, now) : 'graded';
  };
  return {
    status: getStatus(),
    percent,
    ...(isResultPending && { isResultPending }),
    ...(isKeptHigher && { kept: kept.percent }),
    ...(isKeptHigher && kept.isFromEarlierTeam && { isFromEarlierTeam: true }),
    ...(!isResultPending && hasTakenNoPart(cell, kept) && { tookNoPart: true }),
    ...(isKept && { isKept, isPassed: kept.isPassed }),
    ...(history.length > 0 && { history }),
  };
}

/** Returns the sum of the weighted grades that count, and the sum of their weights. */
export function sumGrades(
  activities: readonly Pick<CourseActivity, 'grading'>[],
  grades: readonly Grade[],
): { readonly points: number; readonly weight: number } {
  let [points, weight] = [0, 0];
  for (const [index, grade] of grades.entries()) {
    const share = getCountedWeight(activities[index]?.grading, grade);
    points += share * (grade.percent ?? 0);
    weight += share;
  }
  return { points, weight };
}

/** Returns the weighted average of the grades that count, with one decimal place. Null if none counts or one is pending. */
export function computeTotal(
  activities: readonly Pick<CourseActivity, 'grading'>[],
  grades: readonly Grade[],
): number | null {
  const { points, weight } = sumGrades(activities, grades);
  return weight === 0 || isTotalPending(grades) ? null : roundPercent(points / weight);
}
