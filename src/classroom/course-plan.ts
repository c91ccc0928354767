import { z } from 'zod/mini';
import { gradingRules, questionSources, quizReviewTimes } from './class-record.ts';
import { count, createTextLineSchema, hash, MAX_DISPLAY_NAME_LENGTH, MAX_TEXT_LENGTH } from './fields.ts';
import { requestIdSchema } from './requests.ts';
import { retentionDaysSchema } from './retention.ts';

export const MAX_COURSE_ACTIVITIES = 80;
export const MAX_QUIZ_QUESTIONS = 60;
export const MAX_ATTEMPT_LIMIT = 100;
export const MAX_WEIGHT = 100;
export const MAX_COURSE_DAY = 365;
/** The range of an activity's duration, which is also the time limit of a quiz. */
export const ACTIVITY_MINUTES = { min: 5, max: 300 } as const;
/** The maximum number of names in one roster import. */
export const MAX_ROSTER_SIZE = 1000;
const MAX_LESSON_STEPS = 500;
const MAX_QUESTION_IDS = 500;

const name = z.string().check(z.minLength(1), z.maxLength(80));
const title = createTextLineSchema(MAX_DISPLAY_NAME_LENGTH);
const upTo = (max: number) => z.int().check(z.minimum(1), z.maximum(max));
const minutes = z.int().check(z.minimum(ACTIVITY_MINUTES.min), z.maximum(ACTIVITY_MINUTES.max));

const scheduleFields = {
  day: z.optional(upTo(MAX_COURSE_DAY)),
  start: z.optional(z.string().check(z.regex(/^([01]\d|2[0-3]):[0-5]\d$/, 'timeOfDay'))),
  minutes: z.optional(minutes),
  introduction: z.optional(name),
  breakBefore: z.optional(minutes),
  teaching: z.optional(minutes),
};

const weightField = { weight: z.optional(z.number().check(z.nonnegative(), z.maximum(MAX_WEIGHT))) };

const labFields = {
  optional: z.optional(z.boolean()),
  hints: z.optional(z.boolean()),
  coach: z.optional(z.boolean()),
  clusterView: z.optional(z.boolean()),
  realTime: z.optional(z.boolean()),
  answerHint: z.optional(z.boolean()),
  fixedSeed: z.optional(z.boolean()),
  /** The attempt limit. */
  attempts: z.optional(upTo(MAX_ATTEMPT_LIMIT)),
};

const quizFields = { review: z.optional(z.enum(quizReviewTimes)) };

const lessonStepSchema = z.strictObject({
  minute: z.number().check(z.nonnegative(), z.maximum(43_200)),
  say: z.optional(createTextLineSchema(MAX_TEXT_LENGTH)),
  fault: z.optional(name),
  target: z.optional(z.record(z.string(), z.unknown())),
});

/** The schema for each kind of activity in a plan. The key that is named after the kind identifies it. */
export const plannedActivitySchemas = {
  lab: z.strictObject({
    /** A level ID. */
    lab: name,
    /** The compiled level, if the server does not have it. */
    level: z.optional(z.looseObject({ id: z.string(), hash })),
    lesson: z.optional(z.array(lessonStepSchema).check(z.maxLength(MAX_LESSON_STEPS))),
    ...labFields,
    ...scheduleFields,
    ...weightField,
  }),
  quiz: z.strictObject({
    /** The quiz's title. */
    quiz: title,
    /** Exam objective IDs. */
    topics: z._default(z.array(name).check(z.maxLength(50)), []),
    source: z.optional(z.enum(questionSources)),
    questionIds: z.optional(z.array(name).check(z.maxLength(MAX_QUESTION_IDS))),
    questions: upTo(MAX_QUIZ_QUESTIONS),
    ...quizFields,
    ...scheduleFields,
    ...weightField,
    minutes,
  }),
  exam: z.strictObject({ exam: name, ...scheduleFields, ...weightField }),
};
export type ActivityKind = keyof typeof plannedActivitySchemas;
export const plannedActivitySchema = z.union(Object.values(plannedActivitySchemas));
export type PlannedActivity = z.infer<typeof plannedActivitySchema>;
export type PlannedLab = Extract<PlannedActivity, { lab: string }>;
export type PlannedQuiz = Extract<PlannedActivity, { quiz: string }>;

/** Everything that can be reused for another course: no trainees, results or dates. */
export const coursePlanSchema = z.strictObject({
  title,
  rule: z._default(z.enum(gradingRules), 'best'),
  activities: z.array(plannedActivitySchema).check(z.minLength(1), z.maxLength(MAX_COURSE_ACTIVITIES)),
});
export type CoursePlan = z.infer<typeof coursePlanSchema>;

export const newCourseSchema = z.extend(coursePlanSchema, {
  keptDays: retentionDaysSchema,
  requestId: requestIdSchema,
});
export type NewCourseRequest = z.infer<typeof newCourseSchema>;

export const courseUpdateSchema = z.strictObject({
  title: z.optional(title),
  rule: z.optional(z.enum(gradingRules)),
});

export const gradingUpgradeSchema = z.strictObject({ version: z.literal(2) });

export const rosterRequestSchema = z.strictObject({
  names: z.array(title).check(z.maxLength(MAX_ROSTER_SIZE)),
  /** Overrides `locksAdmissionOnImport`. False leaves admission as it is. */
  lockAdmission: z.optional(z.boolean()),
});

/** Starting an activity makes it current, which opens it and moves everyone to it. */
export const activityStates = ['closed', 'open', 'current'] as const;
export type ActivityState = (typeof activityStates)[number];

const activitySettingsSchema = z.strictObject({
  ...scheduleFields,
  ...weightField,
  ...labFields,
  ...quizFields,
  dueAt: z.optional(count),
});
export type ActivitySettings = z.infer<typeof activitySettingsSchema>;

/** Validates a change to an activity. `settings` replaces all previous settings, and `position` starts at 0. */
export const activityUpdateSchema = z.strictObject({
  state: z.optional(z.enum(activityStates)),
  settings: z.optional(activitySettingsSchema),
  position: z.optional(count),
});
export type ActivityUpdate = z.infer<typeof activityUpdateSchema>;

/** `isFollowing` marks a request that the instructor caused by starting the activity. */
export const enterActivitySchema = z.strictObject({
  isFollowing: z.optional(z.boolean()),
  /** The attempt at a quiz or exam to open or start. The default is the latest one. */
  attempt: z.optional(z.int().check(z.minimum(1))),
});
