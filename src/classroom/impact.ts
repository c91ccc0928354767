import { z } from 'zod/mini';
import { adjustmentSchema } from './adjustment.ts';
import { gradingRules } from './class-record.ts';
import { activityUpdateSchema, MAX_COURSE_ACTIVITIES } from './course-plan.ts';
import { id } from './fields.ts';
import type { CourseActivity, GradebookRow } from './gradebook.ts';
import { isCounted, isTotalPending } from './total.ts';

/** Validates a change that an instructor is about to make to a course, class or exam session. */
export const proposedChangeSchema = z.strictObject({
  rule: z.optional(z.enum(gradingRules)),
  gradingVersion: z.optional(z.literal(2)),
  /** The updates, by activity ID. A standalone class or exam session is its own activity. */
  activities: z.optional(z.record(id, activityUpdateSchema)),
  /** The IDs of the activities to remove. */
  removed: z.optional(z.readonly(z.array(id).check(z.maxLength(MAX_COURSE_ACTIVITIES)))),
  /** The task to exclude from every score in an exam session. */
  withdrawnTask: z.optional(z.string().check(z.maxLength(200))),
  adjustments: z.optional(
    z
      .array(z.strictObject({ trainee: id, activity: id, adjustment: adjustmentSchema }))
      .check(z.maxLength(MAX_COURSE_ACTIVITIES)),
  ),
});
export type ProposedChange = z.infer<typeof proposedChangeSchema>;

/**
 * What happens to work in progress. The trainee is `moved` to another activity, possibly during the
 * wrap-up (`movedInWrapUp`), further work is `cutOff` from grading, only the `report` can still be submitted,
 * a quiz or exam is `submitted`, or the work is `removed`.
 */
export const interruptions = ['moved', 'movedInWrapUp', 'cutOff', 'report', 'submitted', 'removed'] as const;
export type Interruption = (typeof interruptions)[number];

/** A grade or a total from 0 to 100. It is null if it does not count, and `pending` if it is not known yet. */
export type ImpactValue = number | null | 'pending';

export interface ValueChange {
  readonly from: ImpactValue;
  readonly to: ImpactValue;
}

export interface TraineeImpact extends Pick<GradebookRow, 'id' | 'name'> {
  readonly total: ValueChange;
  /** The grades that change. */
  readonly grades: readonly (ValueChange & { readonly activity: string })[];
  readonly interruptions: readonly { readonly activity: string; readonly kind: Interruption }[];
}

/** The effect of a proposed change. It lists only the trainees who are affected. */
export interface ChangeImpact {
  readonly activities: readonly CourseActivity[];
  readonly trainees: readonly TraineeImpact[];
}

/** A trainee's row, with the activities to which its cells and grades belong. */
export interface Standing {
  readonly activities: readonly CourseActivity[];
  readonly row: GradebookRow;
}

function getGradeValue({ activities, row }: Standing, activityId: string): ImpactValue {
  const index = activities.findIndex((one) => one.id === activityId);
  const grade = row.grades[index];
  if (grade === undefined) return null;
  if (grade.status === 'pending' && grade.isResultPending) return 'pending';
  return isCounted(grade) ? (grade.percent ?? 0) : null;
}

const getTotalValue = ({ row }: Standing): ImpactValue =>
  isTotalPending(row.grades) ? 'pending' : row.total;

/** Compares a trainee's grades and total before and after a change. */
export function compareStandings(before: Standing, after: Standing): Pick<TraineeImpact, 'total' | 'grades'> {
  return {
    total: { from: getTotalValue(before), to: getTotalValue(after) },
    grades: before.activities
      .map(({ id: activity }) => ({
        activity,
        from: getGradeValue(before, activity),
        to: getGradeValue(after, activity),
      }))
      .filter(({ from, to }) => from !== to),
  };
}
