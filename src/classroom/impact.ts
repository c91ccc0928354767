import { z } from 'zod/mini';
import { readonlyArray, readonlyObject } from '#schema';
import { adjustmentSchema } from './adjustment.ts';
import { gradingRules } from './class-record.ts';
import { activityUpdateSchema, MAX_COURSE_ACTIVITIES } from './course-plan.ts';
import { id } from './fields.ts';
import {
  type CourseActivity,
  courseActivitySchema,
  type GradebookRow,
  gradebookRowSchema,
} from './gradebook.ts';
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

/** The least time that a trainee gets to finish a run that had only waiting left when its lab closed. */
export const WAITING_EXTENSION_MS = 5 * 60_000;

const interruptedWorkSchema = readonlyObject({
  activity: z.string(),
  kind: z.enum(interruptions),
  /** Present if the trainee finished an earlier attempt. */
  hasFinishedBefore: z.exactOptional(z.literal(true)),
  /** Present if the run meets its remaining objectives without another command. */
  isOnlyWaiting: z.exactOptional(z.literal(true)),
  /** The adjustment that lets such a run finish after the lab has closed, and the run's seat. */
  extension: z.exactOptional(readonlyObject({ seat: z.string(), adjustment: adjustmentSchema })),
});
export type InterruptedWork = z.infer<typeof interruptedWorkSchema>;

/** A grade or a total from 0 to 100. It is null if it does not count, and `pending` if it is not known yet. */
const impactValueSchema = z.union([z.number(), z.null(), z.literal('pending')]);
export type ImpactValue = z.infer<typeof impactValueSchema>;

export const valueChangeSchema = readonlyObject({
  from: impactValueSchema,
  to: impactValueSchema,
});
export type ValueChange = z.infer<typeof valueChangeSchema>;

export const traineeImpactSchema = readonlyObject({
  id: gradebookRowSchema.shape.id,
  name: gradebookRowSchema.shape.name,
  total: valueChangeSchema,
  /** The grades that change. */
  grades: readonlyArray(readonlyObject({ ...valueChangeSchema.shape, activity: z.string() })),
  interruptions: readonlyArray(interruptedWorkSchema),
  /** The late submissions that await a decision in the activities to be closed. Absent if there are none. */
  lateWork: z.exactOptional(readonlyArray(readonlyObject({ activity: z.string(), seat: z.string() }))),
});
export type TraineeImpact = z.infer<typeof traineeImpactSchema>;

/** The effect of a proposed change. It lists only the trainees who are affected. */
export const changeImpactSchema = readonlyObject({
  activities: readonlyArray(courseActivitySchema),
  trainees: readonlyArray(traineeImpactSchema),
});
export type ChangeImpact = z.infer<typeof changeImpactSchema>;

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
