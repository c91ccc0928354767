import { z } from 'zod/mini';
import { outline, readonlyArray, readonlyObject, titlesSchema, trusted } from '#schema';
import type { AdjustmentRecord } from './adjustment.ts';
import { attemptResultSchema } from './attempt-result.ts';
import { classRecordSchema, type GradingPolicy, type GradingRule, gradingRules } from './class-record.ts';
import { type ActivitySettings, activityStates } from './course-plan.ts';
import type { HistoryEntry } from './history.ts';
import { deskOverviewSchema } from './messages.ts';
import type { YearSettings } from './year-activity.ts';

/** A lab, quiz or exam in a course, which is also a gradebook column. */
export const courseActivitySchema = readonlyObject({
  /** The ID of the activity's class. */
  id: z.string(),
  kind: z.enum(['lab', 'quiz', 'exam']),
  /** The key under which a browser stores its seat in the activity. It cannot be used to join. */
  pin: z.string(),
  /** The ID of the level or the exam. */
  levelId: z.string(),
  /** The title, by language. */
  titles: titlesSchema,
  /** Present if the activity is a lab whose points include a diagnosis. */
  isCase: z.exactOptional(z.literal(true)),
  /** Present if teams can play the level although it is not a case. */
  isTeamLab: z.exactOptional(z.literal(true)),
  /** Present if the activity is a design challenge. */
  isChallenge: z.exactOptional(z.literal(true)),
  /** Present if the activity is a year in production. */
  year: z.exactOptional(trusted<Pick<YearSettings, 'design'>>()),
  /** Present if the activity is a quiz that serves as the pretest or posttest. */
  assessment: z.exactOptional(z.enum(['pretest', 'posttest'])),
  state: z.enum(activityStates),
  grading: outline<GradingPolicy & { readonly rule: GradingRule }>({ rule: z.enum(gradingRules) }),
  settings: outline<ActivitySettings>({}),
});
export type CourseActivity = z.infer<typeof courseActivitySchema>;

export const examOutcomeSchema = readonlyObject({
  /** From 0 to 1000. */
  points: z.number(),
  isPassed: z.boolean(),
  endedAt: z.number(),
});
export type ExamOutcome = z.infer<typeof examOutcomeSchema>;

/** An attempt at a quiz or exam. Each one has its own seat. */
export interface ExamSitting {
  readonly seat: string;
  readonly exam: NonNullable<GradebookCell['exam']>;
}

/** One trainee's work in one activity. */
export const gradebookCellSchema = readonlyObject({
  /** The trainee's seat in the activity's class. */
  seat: z.string(),
  /** The attempts at a lab that have ended or were cut off, oldest first. */
  attempts: readonlyArray(attemptResultSchema),
  /** The number of the latest attempt, which may be in progress. */
  attempt: z.number(),
  /** Present while a connected trainee is asking for help in a lab. */
  isHandRaised: z.exactOptional(z.literal(true)),
  /** Present if the trainee has only read the lab's briefing. */
  isUnstarted: z.exactOptional(z.literal(true)),
  /** Present while a design or a year is being verified. The cell then lists no attempts and has no grade. */
  isVerifying: z.exactOptional(z.literal(true)),
  /** Present if a team member did nothing in the `counted` attempt. Views show the mark of the `Grade`. */
  tookNoPart: z.exactOptional(z.literal(true)),
  /** Present with `isVerifying` while the lab waits for a report. It is when the grace period ends. */
  reportDueAt: z.exactOptional(z.number()),
  /** The number of the graded attempt at a lab. */
  counted: z.nullable(z.number()),
  /** The result of a quiz or exam. `unverified` means that a lab in it awaits the instructor's decision. */
  exam: z.exactOptional(z.union([examOutcomeSchema, z.enum(['running', 'unverified'])])),
  /** Every attempt at a quiz or exam, oldest first, if there are several. `seat` and `exam` are the graded one. */
  sittings: z.exactOptional(readonlyArray(trusted<ExamSitting>())),
  /** The number of extra attempts at a quiz or exam that the trainee has not started. Absent if there are none. */
  sittingsLeft: z.exactOptional(z.number()),
  /** Present while a late submission awaits the instructor's decision. `isPending` withholds the grade until then. */
  lateWork: z.exactOptional(readonlyObject({ seat: z.string(), isPending: z.boolean() })),
  /** The calculated grade from 0 to 100, or null if there is none yet. */
  percent: z.nullable(z.number()),
});
export type GradebookCell = z.infer<typeof gradebookCellSchema>;

/**
 * How an activity counts toward a trainee's total. The first three count, `missing` as 0. An `unused` activity was
 * closed before anybody started it, and a `pending` one can still earn a grade.
 */
export const gradeStatuses = [
  'graded',
  'overridden',
  'missing',
  'pending',
  'excused',
  'ungraded',
  'unused',
  'notAssigned',
] as const;
export type GradeStatus = (typeof gradeStatuses)[number];

/** A trainee's final grade in one activity. */
export const gradeSchema = readonlyObject({
  status: z.enum(gradeStatuses),
  /** The override, or else the calculated or kept grade, from 0 to 100. Null if there is none. */
  percent: z.nullable(z.number()),
  /** Present if the work has been handed in but its result is not known yet. `percent` is then null. */
  isResultPending: z.exactOptional(z.literal(true)),
  /** Present if the grade is the one that was kept when the trainee's work was removed, or at a move. */
  isKept: z.exactOptional(z.literal(true)),
  /** The kept grade if it takes the place of the calculated one, even while an override applies. */
  kept: z.exactOptional(z.number()),
  /** Present with `kept` if that grade was earned in a team from which the trainee was moved. */
  isFromEarlierTeam: z.exactOptional(z.literal(true)),
  /** Present if a team member did nothing in the attempt behind their calculated or kept grade. */
  tookNoPart: z.exactOptional(z.literal(true)),
  /** Whether the work behind a kept grade passed. */
  isPassed: z.optional(z.boolean()),
  /** The trainee's adjustments, oldest first. Absent if there are none. */
  history: z.exactOptional(readonlyArray(trusted<AdjustmentRecord>())),
});
export type Grade = z.infer<typeof gradeSchema>;

/** A trainee and their results, in activity order. A cell is null if the trainee has not started. */
export const gradebookRowSchema = readonlyObject({
  studentId: z.optional(z.string()),
  email: z.optional(z.string()),
  id: z.string(),
  name: z.string(),
  /** The personal code for continuing on another computer. Empty unless the course is joined by PIN. */
  code: z.string(),
  /** False for a name on the roster that nobody has joined with yet. */
  hasJoined: z.boolean(),
  cells: readonlyArray(z.nullable(gradebookCellSchema)),
  grades: readonlyArray(gradeSchema),
  /** See `computeTotal`. */
  total: z.nullable(z.number()),
});
export type GradebookRow = z.infer<typeof gradebookRowSchema>;

/** A trainee's part of the gradebook for one lab. */
export const labResultSchema = readonlyObject({
  name: z.string(),
  cell: z.nullable(gradebookCellSchema),
  grade: gradeSchema,
});
export type LabResult = z.infer<typeof labResultSchema>;

/** What a lab shows a trainee about their current attempt. It is empty until the server has verified its end. */
export const ownResultSchema = readonlyObject({
  attempt: z.exactOptional(
    readonlyObject({
      score: attemptResultSchema.shape.score,
      ending: attemptResultSchema.shape.ending,
      ungraded: attemptResultSchema.shape.ungraded,
      hasSeenAnswer: attemptResultSchema.shape.hasSeenAnswer,
    }),
  ),
  grade: z.exactOptional(
    readonlyObject({ status: gradeSchema.shape.status, percent: gradeSchema.shape.percent }),
  ),
});
export type OwnResult = z.infer<typeof ownResultSchema>;

/** A desk with the results of its trainee, or of each member of its team. */
export const gradedDeskSchema = readonlyObject({
  ...deskOverviewSchema.shape,
  results: readonlyArray(labResultSchema),
});
export type GradedDesk = z.infer<typeof gradedDeskSchema>;

/** The instructor's view of a course. A single class or exam session has a gradebook with one activity. */
export const gradebookSchema = readonlyObject({
  course: classRecordSchema,
  activities: readonlyArray(courseActivitySchema),
  rows: readonlyArray(gradebookRowSchema),
  /** The removals and policy changes, oldest first. Absent if there are none. */
  history: z.exactOptional(readonlyArray(trusted<HistoryEntry>())),
});
export type Gradebook = z.infer<typeof gradebookSchema>;

/** A trainee's view of a course. */
export const courseProgressSchema = readonlyObject({
  activities: gradebookSchema.shape.activities,
  /** The server's wall-clock time in ms. */
  clock: z.number(),
  title: z.string(),
  rule: z.enum(gradingRules),
  trainee: gradebookRowSchema,
});
export type CourseProgress = z.infer<typeof courseProgressSchema>;

/** What an instructor can add to a course, other than the built-in levels. */
export const courseCatalogSchema = readonlyObject({
  /** The custom levels in the server's data folder. */
  levels: readonlyArray(readonlyObject({ id: z.string(), titles: titlesSchema })),
  exams: readonlyArray(readonlyObject({ id: z.string(), titles: titlesSchema, minutes: z.number() })),
  /** `questions` is the number of built-in questions. */
  topics: readonlyArray(readonlyObject({ id: z.string(), titles: titlesSchema, questions: z.number() })),
  /** The questions in the server's data folder that a quiz can ask. */
  customQuestions: readonlyArray(
    readonlyObject({
      id: z.string(),
      topic: z.string(),
      titles: titlesSchema,
    }),
  ),
});
export type CourseCatalog = z.infer<typeof courseCatalogSchema>;
