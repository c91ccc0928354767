import { z } from 'zod/mini';
import { gradingRules, questionSources, quizReviewTimes } from './class-record.ts';
import { count, createTextLineSchema, hash, MAX_DISPLAY_NAME_LENGTH, MAX_TEXT_LENGTH } from './fields.ts';
import { requestIdSchema } from './requests.ts';
import { retentionDaysSchema } from './retention.ts';
import { traineeDetailsSchema } from './roster.ts';
import { teamSizes } from './team/roles.ts';

export const MAX_COURSE_ACTIVITIES = 100;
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
  day: z.optional(upTo(MAX_COURSE_DAY)).check(z.describe('The day of the course.')),
  start: z
    .optional(z.string().check(z.regex(/^([01]\d|2[0-3]):[0-5]\d$/, 'timeOfDay')))
    .check(z.describe('The time at which the activity itself starts, such as "09:15".')),
  minutes: z.optional(minutes).check(z.describe('The duration in the timetable.')),
  introduction: z.optional(name).check(z.describe('The ID of the module whose introduction comes first.')),
  breakBefore: z
    .optional(minutes)
    .check(
      z.describe(
        'The minutes of the break that precedes the teaching time. From 45 minutes, it is shown as a lunch break.',
      ),
    ),
  teaching: z.optional(minutes).check(z.describe('The minutes of teaching time that end at `start`.')),
};

const weightField = {
  weight: z
    .optional(z.number().check(z.nonnegative(), z.maximum(MAX_WEIGHT)))
    .check(z.describe('The weight in the total. The default is 1, and 0 means ungraded.')),
};

const labFields = {
  optional: z
    .optional(z.boolean())
    .check(z.describe('Marks a lab for trainees who finish the preceding activity early.')),
  hints: z.optional(z.boolean()).check(z.describe('`false` turns off the hints.')),
  coach: z.optional(z.boolean()).check(z.describe('`false` turns off the coach.')),
  clusterView: z
    .optional(z.boolean())
    .check(z.describe('`false` hides the cluster view until the run ends.')),
  onYourOwn: z
    .optional(z.boolean())
    .check(z.describe('`true` has trainees do a lab or case on their own, from its request.')),
  realTime: z
    .optional(z.boolean())
    .check(z.describe('`true` runs a case without pause and undo. Prefer `onYourOwn`.')),
  answerHint: z
    .optional(z.boolean())
    .check(z.describe('`false` withholds the hint that gives the answer to a case.')),
  fixedSeed: z
    .optional(z.boolean())
    .check(z.describe('`true` keeps the seed on a restart, which otherwise draws a new one.')),
  teams: z
    .optional(z.literal(teamSizes))
    .check(
      z.describe(
        'The team size for a case, a shift or a level with `teamLab`. It changes the default weight to 0.',
      ),
    ),
  attempts: z.optional(upTo(MAX_ATTEMPT_LIMIT)).check(z.describe('The attempt limit.')),
};

const quizFields = {
  review: z
    .optional(z.enum(quizReviewTimes))
    .check(
      z.describe(
        'When the answers appear. By default, a graded quiz or posttest shows them after it closes.',
      ),
    ),
};

export const lessonStepSchema = z.strictObject({
  minute: z
    .number()
    .check(z.nonnegative(), z.maximum(43_200))
    .check(z.describe('The number of simulated minutes from the start of the run.')),
  say: z
    .optional(createTextLineSchema(MAX_TEXT_LENGTH))
    .check(z.describe('A single-line message to the trainees.')),
  fault: z.optional(name).check(z.describe('The kind of fault to inject.')),
  target: z
    .optional(z.record(z.string(), z.unknown()))
    .check(z.describe("The fault's target, as in a level file. Names are not case-sensitive.")),
});

/** The schema for each kind of activity in a plan. The key that is named after the kind identifies it. */
export const plannedActivitySchemas = {
  lab: z.strictObject({
    lab: name.check(
      z.describe("A level ID. For a year in production, add `.year` to its design challenge's ID."),
    ),
    design: z
      .optional(name)
      .check(
        z.describe(
          'The design that is operated in a year: the ID of a reference design, or `own` for the one that each trainee submitted in this course. The default is `solution`.',
        ),
      ),
    level: z
      .optional(z.looseObject({ id: z.string(), hash }))
      .check(z.describe('The compiled level. The dashboard adds it if the server does not have the level.')),
    lesson: z
      .optional(z.array(lessonStepSchema).check(z.maxLength(MAX_LESSON_STEPS)))
      .check(z.describe('The scheduled faults and messages. A design challenge or a year cannot have any.')),
    ...labFields,
    ...scheduleFields,
    ...weightField,
  }),
  quiz: z.strictObject({
    quiz: title.check(z.describe("The quiz's title.")),
    topics: z
      ._default(z.array(name).check(z.maxLength(50)), [])
      .check(
        z.describe('The IDs of the built-in or custom exam objectives that supply the pool of questions.'),
      ),
    source: z
      .optional(z.enum(questionSources))
      .check(
        z.describe(
          'The questions that the topics supply. By default, a topic supplies its custom questions only if it has no built-in ones.',
        ),
      ),
    questionIds: z
      .optional(z.array(name).check(z.maxLength(MAX_QUESTION_IDS)))
      .check(z.describe('The IDs of built-in or custom questions to add to the pool.')),
    questions: upTo(MAX_QUIZ_QUESTIONS).check(
      z.describe('The number of questions to draw. To ask all of them, specify the size of the pool.'),
    ),
    assessment: z
      .optional(z.enum(['pretest', 'posttest']))
      .check(
        z.describe(
          'Makes the quiz the pretest or posttest of the core course. It is ungraded and asks a whole parallel form instead of drawing from a pool.',
        ),
      ),
    ...quizFields,
    ...scheduleFields,
    ...weightField,
    minutes: minutes.check(z.describe('The time limit.')),
  }),
  exam: z.strictObject({ exam: name.check(z.describe('An exam ID.')), ...scheduleFields, ...weightField }),
};
export type ActivityKind = keyof typeof plannedActivitySchemas;
export const plannedActivitySchema = z.union(Object.values(plannedActivitySchemas));
export type PlannedActivity = z.infer<typeof plannedActivitySchema>;
export type PlannedLab = Extract<PlannedActivity, { lab: string }>;
export type PlannedQuiz = Extract<PlannedActivity, { quiz: string }>;

/** Everything that can be reused for another course: no trainees, results or dates. */
export const coursePlanSchema = z.strictObject({
  title: title.check(z.describe('The name of the course.')),
  rule: z._default(z.enum(gradingRules), 'best').check(z.describe('The attempt that is graded.')),
  activities: z
    .array(plannedActivitySchema)
    .check(z.minLength(1), z.maxLength(MAX_COURSE_ACTIVITIES))
    .check(z.describe('The labs, quizzes and exams, in order.')),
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
  /** Changes the details of trainees who are in the course or among the `names`. */
  details: z.optional(
    z.array(z.extend(traineeDetailsSchema, { name: title })).check(z.maxLength(MAX_ROSTER_SIZE)),
  ),
  /** By default, adding names locks admission. False leaves admission as it is. */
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
