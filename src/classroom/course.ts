import { z } from 'zod/mini';
import type { AttemptResult } from './attempt-result.ts';
import { type ClassRecord, type GradingRule, gradingRules } from './class-record.ts';
import { createTextLineSchema, MAX_DISPLAY_NAME_LENGTH } from './fields.ts';

export const MAX_COURSE_LABS = 50;
export const MAX_COURSE_DAYS = 3650;
/** The maximum number of names in one roster import. */
export const MAX_ROSTER_SIZE = 1000;

/** Validates a request to create a course. `levelIds` lists the labs in teaching order. */
export const newCourseSchema = z.strictObject({
  title: createTextLineSchema(MAX_DISPLAY_NAME_LENGTH),
  levelIds: z
    .array(z.string().check(z.minLength(1), z.maxLength(80)))
    .check(z.minLength(1), z.maxLength(MAX_COURSE_LABS)),
  keptDays: z.int().check(z.minimum(1), z.maximum(MAX_COURSE_DAYS)),
});
export type NewCourseRequest = z.infer<typeof newCourseSchema>;

export const rosterRequestSchema = z.strictObject({
  names: z.array(createTextLineSchema(MAX_DISPLAY_NAME_LENGTH)).check(z.maxLength(MAX_ROSTER_SIZE)),
});

export const gradingRuleRequestSchema = z.strictObject({ rule: z.enum(gradingRules) });

/** A trainee can enter a lab unless it is closed. Starting a lab moves everyone to it and makes it current. */
const labStates = ['closed', 'open', 'current'] as const;
export type LabState = (typeof labStates)[number];
export const labStateRequestSchema = z.strictObject({ state: z.enum(labStates) });

export interface CourseLab {
  /** The ID of the lab's class. */
  readonly id: string;
  /** The key under which a browser stores its seat in the lab. It cannot be used to join. */
  readonly pin: string;
  readonly levelId: string;
  readonly levelTitles: Readonly<Record<string, string>>;
  readonly state: LabState;
}

/** One trainee's work in one lab. */
export interface GradebookCell {
  /** The trainee's seat in the lab's class. */
  readonly seat: string;
  /** The attempts that have ended, oldest first. */
  readonly attempts: readonly AttemptResult[];
  /** The number of the latest attempt, which may be in progress. */
  readonly attempt: number;
  /** The attempt that the grading rule selects. Null until a verified attempt has finished. */
  readonly counted: AttemptResult | null;
}

/** A trainee and their results, in lab order. A cell is null if the trainee has not started the lab. */
export interface GradebookRow {
  readonly id: string;
  readonly name: string;
  /** The personal code, with which the trainee can continue on another computer. */
  readonly code: string;
  readonly cells: readonly (GradebookCell | null)[];
}

/** The instructor's view of a course. */
export interface Gradebook {
  readonly course: ClassRecord;
  readonly labs: readonly CourseLab[];
  readonly rows: readonly GradebookRow[];
}

/** A trainee's view of a course. */
export interface CourseProgress {
  readonly title: string;
  readonly rule: GradingRule;
  readonly labs: readonly CourseLab[];
  readonly trainee: GradebookRow;
}

/**
 * Selects the attempt that is graded. Restarted, undone and unverified attempts do not count. Among attempts
 * with equal points, the best is the one with the least downtime.
 */
export function selectCountedAttempt(
  attempts: readonly AttemptResult[],
  rule: GradingRule,
): AttemptResult | null {
  const finished = attempts.filter(({ score, row }) => score !== null && row?.outcome !== 'running');
  if (rule !== 'best') return finished.at(rule === 'first' ? 0 : -1) ?? null;
  const [best = null] = finished.toSorted(
    (a, b) =>
      (b.score?.points ?? 0) - (a.score?.points ?? 0) || (a.row?.lostUserMs ?? 0) - (b.row?.lostUserMs ?? 0),
  );
  return best;
}
