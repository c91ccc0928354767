import { z } from 'zod/mini';
import { readonlyArray, readonlyObject, titlesSchema } from '#schema';
import { teamSizes } from './team/roles.ts';
import { yearSettingsSchema } from './year-activity.ts';

/** The rules for selecting the attempt that is graded. */
export const gradingRules = ['best', 'first', 'latest'] as const;
export type GradingRule = (typeof gradingRules)[number];

/** When a quiz shows its answer review: as soon as a trainee finishes, or after the quiz has closed. */
export const quizReviewTimes = ['immediate', 'afterClose'] as const;
export type QuizReviewTime = (typeof quizReviewTimes)[number];

/** Which of a topic's questions a quiz draws from. Custom questions are in the server's data folder. */
export const questionSources = ['builtIn', 'custom', 'all'] as const;

/** A quiz draws its `questions` from a pool that consists of the `topics` and the `questionIds`. */
const quizSelectionSchema = readonlyObject({
  /** Exam objective IDs. */
  topics: readonlyArray(z.string()),
  /** By default, a topic provides its custom questions only if it has no built-in ones. */
  source: z.optional(z.enum(questionSources)),
  questionIds: z.optional(readonlyArray(z.string())),
  questions: z.number(),
  /** Present if the quiz asks one of the parallel forms. A pretest's answers precede the teaching. */
  assessment: z.optional(z.enum(['pretest', 'posttest'])),
});
export type QuizSelection = z.infer<typeof quizSelectionSchema>;

const courseSettingsSchema = readonlyObject({
  /** The IDs of the classes that hold the labs, quizzes and exams, in teaching order. */
  activities: readonlyArray(z.string()),
  /** The activity to which the instructor last moved everyone, and when, in wall-clock ms. */
  current: z.nullable(readonlyObject({ id: z.string(), since: z.number() })),
  rule: z.enum(gradingRules),
  /** The grading version of activities that are added. Absent for version 1. */
  gradingVersion: z.exactOptional(z.literal(2)),
  /** Present if an LMS controls the course's activities and trainees. */
  isLms: z.exactOptional(z.literal(true)),
});
export type CourseSettings = z.infer<typeof courseSettingsSchema>;

/** Determines which attempts at an activity are graded. Times are in wall-clock ms. */
const gradingPolicySchema = readonlyObject({
  /** Absent for version 1, which activities from earlier releases keep until the instructor switches them. */
  version: z.exactOptional(z.literal(2)),
  /** See `getWeight`. */
  weight: z.optional(z.number()),
  /** Overrides the course's rule. */
  rule: z.optional(z.enum(gradingRules)),
  dueAt: z.optional(z.number()),
  /** When the instructor first opened the activity. */
  openedAt: z.optional(z.number()),
  /** When the instructor closed the activity. Absent while it is open, and before it is first opened. */
  closedAt: z.optional(z.number()),
  /** The closing times and due dates that had passed when the instructor changed them. */
  earlierCutoffs: z.exactOptional(readonlyArray(z.number())),
  /** Present if nobody had started the activity when it was closed. */
  isUnused: z.optional(z.literal(true)),
  /** The number of attempts that can be graded. */
  attemptLimit: z.optional(z.number()),
  /** See `getQuizReviewTime`. */
  review: z.optional(z.enum(quizReviewTimes)),
});
export type GradingPolicy = z.infer<typeof gradingPolicySchema>;

export const DEFAULT_WEIGHT = 1;

/** Returns an activity's weight in the total. An activity with a weight of 0 is ungraded. */
export const getWeight = ({ weight = DEFAULT_WEIGHT }: GradingPolicy = {}): number => weight;

/** An activity's place in the timetable. Nothing happens automatically at these times. */
const activityScheduleSchema = readonlyObject({
  day: z.optional(z.number()),
  /** The time of day, such as `09:30`. */
  start: z.optional(z.string()),
  minutes: z.optional(z.number()),
  /** The ID of the module whose introduction precedes the activity. */
  introduction: z.optional(z.string()),
  /** The minutes of the break and of the teaching time that precede the activity, in that order. */
  breakBefore: z.optional(z.number()),
  teaching: z.optional(z.number()),
  /** Marks a lab for trainees who finish the preceding activity early. It opens when that activity starts. */
  optional: z.optional(z.boolean()),
});
export type ActivitySchedule = z.infer<typeof activityScheduleSchema>;

/** The aids and the pace that the instructor chose for a lab. */
const labOptionsSchema = readonlyObject({
  hints: z.boolean(),
  coach: z.boolean(),
  clusterView: z.boolean(),
  /** Whether a case runs in real-time mode. It has no effect on other levels. */
  realTime: z.boolean(),
  /** Whether a case offers the hint that gives the answer. Absent in labs from earlier releases. */
  answerHint: z.exactOptional(z.boolean()),
  /** Whether a restart keeps the seed under grading version 2. Absent in labs from earlier releases. */
  fixedSeed: z.exactOptional(z.boolean()),
  /** Whether trainees do the lab on their own. It takes precedence over `realTime`. */
  onYourOwn: z.exactOptional(z.boolean()),
});
export type LabOptions = z.infer<typeof labOptionsSchema>;

export const DEFAULT_LAB_OPTIONS: Required<LabOptions> = {
  hints: true,
  coach: true,
  clusterView: true,
  realTime: false,
  answerHint: true,
  fixedSeed: false,
  onYourOwn: false,
};

/** The stored and wire format of the settings of a lab, quiz, exam or course. */
export const classSettingsSchema = readonlyObject({
  title: z.string(),
  /** The ID of the instructor who owns the class. Absent if the administrator owns it. */
  owner: z.exactOptional(z.string()),
  levelId: z.string(),
  levelHash: z.string(),
  /**
   * A digest of the whole level, including its id, texts and solution. Absent in classes from release
   * 8a3d0fce.
   */
  levelDigest: z.exactOptional(z.string()),
  /** The rules version when the class was created. No run may claim an older one. */
  simVersion: z.exactOptional(z.number()),
  /** Present if the level is a case. A lab with grading version 1 may omit it. */
  isCase: z.exactOptional(z.literal(true)),
  /** Present if teams can play the level although it is not a case. */
  isTeamLab: z.exactOptional(z.literal(true)),
  /** Present if the level is a design challenge. */
  isChallenge: z.exactOptional(z.literal(true)),
  /** Present if the level is a year in production. */
  year: z.exactOptional(yearSettingsSchema),
  /** Present if the lab is played in teams. */
  teamSize: z.optional(z.literal(teamSizes)),
  /** The level's title, by language. */
  levelTitles: titlesSchema,
  /** Whether all trainees share one seed or each has a different one. */
  seeds: z.enum(['same', 'own']),
  /** Present if some of the level's seeds repeat an incident. Every run then uses one of these instead. */
  seedPool: z.exactOptional(readonlyArray(z.number())),
  /** Whether each trainee controls their own speed or the instructor controls it for the class. */
  clock: z.enum(['own', 'class']),
  /**
   * Present if the class is an exam session. Results and certificates expire at `keptUntil` (wall-clock ms).
   */
  exam: z.exactOptional(readonlyObject({ keptUntil: z.number() })),
  /** Present if the class is a course, which has no level of its own. */
  course: z.exactOptional(courseSettingsSchema),
  /** Present if the class is a lab, quiz or exam in a course. Trainees enter it through the course. */
  parent: z.exactOptional(readonlyObject({ courseId: z.string(), coursePin: z.string() })),
  /** Absent unless the class is a lab in a course. */
  options: z.exactOptional(labOptionsSchema),
  grading: z.exactOptional(gradingPolicySchema),
  schedule: z.exactOptional(activityScheduleSchema),
  /** Present if the exam session is a quiz. */
  quiz: z.exactOptional(quizSelectionSchema),
  /** When the class expires, in wall-clock ms, unless it is an exam session or has the default retention. */
  keptUntil: z.exactOptional(z.number()),
});
export type ClassSettings = z.infer<typeof classSettingsSchema>;

/** The key under which the server stores the class's level. */
export const getLevelStorageKey = ({
  levelDigest,
  levelHash,
}: Pick<ClassSettings, 'levelDigest' | 'levelHash'>): string => levelDigest ?? levelHash;

/** A class as it is stored in the database and sent to browsers. */
export const classRecordSchema = readonlyObject({
  id: z.string(),
  pin: z.string(),
  /** The creation time, in wall-clock ms. */
  created: z.number(),
  /** Admission is closed to new trainees. */
  isLocked: z.exactOptional(z.literal(true)),
  settings: classSettingsSchema,
});
export type ClassRecord = z.infer<typeof classRecordSchema>;

/** A person's registration in a class or an exam session. */
export const seatSchema = readonlyObject({
  id: z.string(),
  classId: z.string(),
  name: z.string(),
  seed: z.number(),
  settings: classSettingsSchema,
});
export type Seat = z.infer<typeof seatSchema>;
