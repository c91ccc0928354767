import { z } from 'zod/mini';
import { readonlyArray, readonlyObject, titlesSchema, unchecked } from '#schema';
import type { TeamSize } from './team/roles.ts';
import type { YearSettings } from './year-activity.ts';

/** The rules for selecting the attempt that is graded. */
export const gradingRules = ['best', 'first', 'latest'] as const;
export type GradingRule = (typeof gradingRules)[number];

/** When a quiz shows its answer review: as soon as a trainee finishes, or after the quiz has closed. */
export const quizReviewTimes = ['immediate', 'afterClose'] as const;
export type QuizReviewTime = (typeof quizReviewTimes)[number];

/** Which of a topic's questions a quiz draws from. Custom questions are in the server's data folder. */
export const questionSources = ['builtIn', 'custom', 'all'] as const;

/** A quiz draws its `questions` from a pool that consists of the `topics` and the `questionIds`. */
export interface QuizSelection {
  /** Exam objective IDs. */
  readonly topics: readonly string[];
  /** By default, a topic provides its custom questions only if it has no built-in ones. */
  readonly source?: (typeof questionSources)[number] | undefined;
  readonly questionIds?: readonly string[] | undefined;
  readonly questions: number;
  /** Present if the quiz asks one of the parallel forms. A pretest's answers precede the teaching. */
  readonly assessment?: 'pretest' | 'posttest' | undefined;
}

export interface CourseSettings {
  /** The IDs of the classes that hold the labs, quizzes and exams, in teaching order. */
  readonly activities: readonly string[];
  /** The activity to which the instructor last moved everyone, and when, in wall-clock ms. */
  readonly current: { readonly id: string; readonly since: number } | null;
  readonly rule: GradingRule;
  /** The grading version of activities that are added. Absent for version 1. */
  readonly gradingVersion?: 2;
  /** Present if an LMS controls the course's activities and trainees. */
  readonly isLms?: true;
}

/** Determines which attempts at an activity are graded. Times are in wall-clock ms. */
export interface GradingPolicy {
  /** Absent for version 1, which activities from earlier releases keep until the instructor switches them. */
  readonly version?: 2;
  /** See `getWeight`. */
  readonly weight?: number | undefined;
  /** Overrides the course's rule. */
  readonly rule?: GradingRule | undefined;
  readonly dueAt?: number | undefined;
  /** When the instructor first opened the activity. */
  readonly openedAt?: number | undefined;
  /** When the instructor closed the activity. Absent while it is open, and before it is first opened. */
  readonly closedAt?: number | undefined;
  /** The closing times and due dates that had passed when the instructor changed them. */
  readonly earlierCutoffs?: readonly number[];
  /** Present if nobody had started the activity when it was closed. */
  readonly isUnused?: true | undefined;
  /** The number of attempts that can be graded. */
  readonly attemptLimit?: number | undefined;
  /** See `getQuizReviewTime`. */
  readonly review?: QuizReviewTime | undefined;
}

export const DEFAULT_WEIGHT = 1;

/** Returns an activity's weight in the total. An activity with a weight of 0 is ungraded. */
export const getWeight = ({ weight = DEFAULT_WEIGHT }: GradingPolicy = {}): number => weight;

/** An activity's place in the timetable. Nothing happens automatically at these times. */
export interface ActivitySchedule {
  readonly day?: number | undefined;
  /** The time of day, such as `09:30`. */
  readonly start?: string | undefined;
  readonly minutes?: number | undefined;
  /** The ID of the module whose introduction precedes the activity. */
  readonly introduction?: string | undefined;
  /** The minutes of the break and of the teaching time that precede the activity, in that order. */
  readonly breakBefore?: number | undefined;
  readonly teaching?: number | undefined;
  /** Marks a lab for trainees who finish the preceding activity early. It opens when that activity starts. */
  readonly optional?: boolean | undefined;
}

/** The aids and the pace that the instructor chose for a lab. */
export interface LabOptions {
  readonly hints: boolean;
  readonly coach: boolean;
  readonly clusterView: boolean;
  /** Whether a case runs in real-time mode. It has no effect on other levels. */
  readonly realTime: boolean;
  /** Whether a case offers the hint that gives the answer. Absent in labs from earlier releases. */
  readonly answerHint?: boolean;
  /** Whether a restart keeps the seed under grading version 2. Absent in labs from earlier releases. */
  readonly fixedSeed?: boolean;
}

export const DEFAULT_LAB_OPTIONS: Required<LabOptions> = {
  hints: true,
  coach: true,
  clusterView: true,
  realTime: false,
  answerHint: true,
  fixedSeed: false,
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
  year: z.exactOptional(unchecked<YearSettings>()),
  /** Present if the lab is played in teams. */
  teamSize: z.optional(unchecked<TeamSize>()),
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
  course: z.exactOptional(unchecked<CourseSettings>()),
  /** Present if the class is a lab, quiz or exam in a course. Trainees enter it through the course. */
  parent: z.exactOptional(readonlyObject({ courseId: z.string(), coursePin: z.string() })),
  /** Absent unless the class is a lab in a course. */
  options: z.exactOptional(unchecked<LabOptions>()),
  grading: z.exactOptional(unchecked<GradingPolicy>()),
  schedule: z.exactOptional(unchecked<ActivitySchedule>()),
  /** Present if the exam session is a quiz. */
  quiz: z.exactOptional(unchecked<QuizSelection>()),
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
