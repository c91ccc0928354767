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

function getStatusWithoutGrade(
  activity: CourseActivity,
  cell: GradebookCell | null,
  now: number,
): GradeStatus {
  const { grading } = activity;
  if (!isAssigned(activity)) return 'notAssigned';
  if (cell?.isVerifying) return 'pending';
  if (grading.version !== 2) return 'missing';
  if (grading.isUnused) return 'unused';
  const isBeingGraded = typeof cell?.exam === 'string';
  return !isBeingGraded && now >= (getCutoff(grading) ?? Number.POSITIVE_INFINITY) ? 'missing' : 'pending';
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
  const isKept = override === undefined && isKeptHigher;
  const percent = override ?? (isKept ? kept.percent : calculated);
  const getStatus = (): GradeStatus => {
    if (getWeight(activity.grading) === 0) return 'ungraded';
    if (isExcused) return 'excused';
    if (override !== undefined) return 'overridden';
    return percent === null ? getStatusWithoutGrade(activity, cell, now) : 'graded';
  };
  return {
    status: getStatus(),
    percent,
    ...(isKeptHigher && { kept: kept.percent }),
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

/** Returns the weighted average of the grades that count, with one decimal place. Null if none counts. */
export function computeTotal(
  activities: readonly Pick<CourseActivity, 'grading'>[],
  grades: readonly Grade[],
): number | null {
  const { points, weight } = sumGrades(activities, grades);
  return weight === 0 ? null : Math.round((points / weight) * 10) / 10;
}
