import { z } from 'zod/mini';
import { outline, readonlyArray, readonlyObject, titlesSchema } from '#schema';
import type { RecordedRun } from '#session';
import type { ExamEvidence } from '../evidence.ts';
import type { ExamAttempt } from '../exam-attempt.ts';
import type { Exam } from '../exam-schema.ts';
import type { ExamObjective, ExamQuestion } from '../question-schema.ts';
import type { ExamAvailabilityWindow, ExamScheduleHistory, TimedExamAction } from './hosted-time.ts';

/** The settings that an instructor chooses when creating an exam session. */
export interface ExamSessionSettings extends ExamAvailabilityWindow {
  readonly title: string;
  readonly examId: string;
  /** The password that candidates enter in addition to the PIN. Empty if none is required. */
  readonly password: string;
  /** Whether all candidates get the same tasks or each gets a separate draw. */
  readonly draw: 'same' | 'own';
  /** How many days results and certificates are retained after the session closes. */
  readonly keptDays: number;
  /** Unless it is false, the review and evidence are withheld until the session closes or they are released. */
  readonly holdReview?: boolean;
}

/** An exam session's settings, including those that the instructor changed after creating it. */
export interface StoredExamSettings extends ExamSessionSettings, ExamScheduleHistory {
  /** Present once the instructor has released the review. */
  readonly isReviewReleased?: true;
  readonly announcements?: readonly Announcement[];
  /** The name of the training center, which is printed on certificates. */
  readonly center?: string;
}

export const MAX_CENTER_NAME_LENGTH = 100;

/** A message from the instructor to all candidates. `at` is the wall-clock time at which it was sent. */
export const announcementSchema = readonlyObject({
  id: z.number(),
  at: z.number(),
  text: z.string(),
});
export type Announcement = z.infer<typeof announcementSchema>;

/** The session details that the instructor can change at any time. */
const liveSessionDetailsSchema = readonlyObject({
  until: z.number(),
  sharedExtraMinutes: z.number(),
  announcements: readonlyArray(announcementSchema),
  center: z.string(),
});
export type LiveSessionDetails = z.infer<typeof liveSessionDetailsSchema>;

/** A lab run submitted by a candidate's browser. The server replays it to determine the result. */
export interface LabRun extends Partial<Pick<RecordedRun, 'simVersion' | 'earlier'>> {
  readonly entries: readonly unknown[];
  readonly now: number;
  readonly hash: string | null;
}

/** The status of a candidate's hosted exam. All times are in ms, by the server's wall clock. */
export const candidateExamStatusSchema = readonlyObject({
  clock: z.number(),
  extraMinutes: z.number(),
  begunAt: z.nullable(z.number()),
  /** The deadline, or null if the candidate has not started. */
  endsAt: z.nullable(z.number()),
  /** Whether the exam has ended. Later submissions count only if the instructor accepts them. */
  isOver: z.boolean(),
  /** The number of actions that the server has stored. */
  kept: z.number(),
  /** The number of answers and lab runs that arrived late and do not count. */
  late: z.number(),
  /** Present only in responses to the candidate. */
  session: z.exactOptional(liveSessionDetailsSchema),
});
export type CandidateExamStatus = z.infer<typeof candidateExamStatusSchema>;

/** The details that a candidate can see before starting. */
export interface ExamDetailsBeforeStart extends ExamAvailabilityWindow {
  readonly title: string;
  readonly name: string;
  readonly exam: Exam;
  /** Present if the session is an activity in a course. */
  readonly coursePin?: string;
  /** In a course, a seat that is removed and created again has the same token, but a different seed. */
  readonly seatSeed?: number;
}

/** The tasks that are sent to a candidate. Lab levels have no solution, hints or coach. */
export interface ExamPaper<Level = unknown> {
  readonly sitting: ExamAttempt;
  readonly items: readonly ExamQuestion[];
  readonly levels: readonly Level[];
  /** The estimated duration of each lab, by level ID. */
  readonly minutes: Readonly<Record<string, number>>;
}

/** The data that a candidate's browser loads when it opens the exam. */
export interface OpenExamResponse<Level = unknown> {
  readonly facts: ExamDetailsBeforeStart;
  readonly now: CandidateExamStatus;
  /** The candidate's tasks, or null until they start. */
  readonly paper: ExamPaper<Level> | null;
  /** The actions that the server has already received, possibly from another computer. */
  readonly acts: readonly TimedExamAction[];
  readonly rooms: Readonly<Record<string, LabRun>>;
}

/**
 * An update from a candidate's browser: the actions starting at zero-based index `from`, and any changed lab
 * runs.
 */
export interface ExamProgressUpdate {
  /** The `seatSeed` of the seat in which the work was done. A restore can put another seat under the same token. */
  readonly seatSeed?: number | undefined;
  readonly from: number;
  readonly acts: readonly TimedExamAction[];
  readonly rooms: Readonly<Record<string, LabRun>>;
}

/** A candidate's objection to how a task was graded. `answer` is null until the instructor replies. */
export const appealSchema = readonlyObject({
  task: z.string(),
  said: z.string(),
  answer: z.nullable(z.string()),
});
export type Appeal = z.infer<typeof appealSchema>;

/** A task that is excluded from grading for all candidates, with the reason. */
export const withdrawnTaskSchema = readonlyObject({
  task: z.string(),
  why: z.string(),
});
export type WithdrawnTask = z.infer<typeof withdrawnTaskSchema>;

/** The parts of a result that can change after it is issued: its code, appeals and withdrawn tasks. */
export interface ExamResultAmendments {
  readonly code: string;
  readonly appeals: readonly Appeal[];
  readonly withdrawn: readonly WithdrawnTask[];
}

/** The result and review that a candidate sees after finishing. */
export interface HostedExamResult<Level = unknown> {
  /** The public verification code for this result. */
  readonly code: string;
  readonly evidence: ExamEvidence;
  /** The questions in the exam, including answer keys and explanations. */
  readonly items: readonly ExamQuestion[];
  /** The performance tasks that have no run in the evidence, including their solutions. */
  readonly skippedTasks: readonly Level[];
  readonly objectives: readonly ExamObjective[];
}

/** The server's response to a certificate lookup. */
export interface CertificateLookupResult {
  /** Whether the exam has been regraded, in which case these values supersede the printed certificate. */
  readonly isChanged: boolean;
  readonly name: string;
  /** The exam's title, by language. */
  readonly titles: Readonly<Record<string, string>>;
  readonly finishedAt: number;
  readonly points: number;
  readonly isPassed: boolean;
  /** When the record expires and the certificate can no longer be verified. */
  readonly keptUntil: number;
  /** The name of the training center, if the instructor entered one. */
  readonly center?: string;
}

export const unverifiedLabSchema = readonlyObject({
  task: z.string(),
  /** The level's title, by language. */
  titles: titlesSchema,
});
export type UnverifiedLab = z.infer<typeof unverifiedLabSchema>;

/** A candidate as shown on the instructor dashboard. */
export const candidateRowSchema = readonlyObject({
  id: z.string(),
  name: z.string(),
  /** The attempt number. Present only if a course's trainee has more than one attempt. */
  attempt: z.exactOptional(z.number()),
  /** Whether another browser has requested this seat. */
  isAskedFor: z.boolean(),
  now: candidateExamStatusSchema,
  /** Present if the instructor has decided that the late submissions do not count. */
  isLateWorkDeclined: z.exactOptional(z.literal(true)),
  /** When the candidate's browser last synced, or null if it never has. */
  heard: z.nullable(z.number()),
  done: z.number(),
  tasks: z.number(),
  points: z.nullable(z.number()),
  isPassed: z.boolean(),
  /** Labs that could not be verified. No new result is issued until the instructor has decided on each. */
  unverified: readonlyArray(unverifiedLabSchema),
});
export type CandidateRow = z.infer<typeof candidateRowSchema>;

/**
 * The instructor's decision on a lab that could not be verified. `exclude` grades the candidate on the
 * remaining tasks. `noCredit` counts the lab as not attempted.
 */
export type UnverifiedLabDecision = 'exclude' | 'noCredit';

/** The points and the pass result, which is all that a candidate can see while the review is withheld. */
export const examScoreSchema = readonlyObject({ points: z.number(), isPassed: z.boolean() });
export type ExamScore = z.infer<typeof examScoreSchema>;

/** A trainee who can still start an attempt because of an extension. */
export const openExtensionSchema = readonlyObject({
  name: z.string(),
  until: z.number(),
});
export type OpenExtension = z.infer<typeof openExtensionSchema>;

/** An exam for which an instructor can create a session. */
export const hostableExamSchema = readonlyObject({
  id: z.string(),
  minutes: z.number(),
  text: z.record(z.string(), readonlyObject({ title: z.string(), lead: z.string() })),
});
export type HostableExam = z.infer<typeof hostableExamSchema>;
const examOutline = outline<Exam>(hostableExamSchema.shape);

/** An exam session as shown on the instructor dashboard. */
export const examSessionOverviewSchema = readonlyObject({
  facts: readonlyObject({
    title: z.string(),
    exam: examOutline,
    from: z.number(),
    until: z.number(),
    password: z.string(),
    draw: z.enum(['same', 'own']),
  }),
  session: liveSessionDetailsSchema,
  pin: z.string(),
  /** Present if the session is an activity in a course, which controls admission and the closing time. */
  course: z.exactOptional(readonlyObject({ courseId: z.string(), coursePin: z.string() })),
  isLocked: z.boolean(),
  isReviewHeld: z.boolean(),
  isReviewReleased: z.boolean(),
  /** The running papers that keep the review withheld because they share questions. Another owner's has no title. */
  sharedWith: readonlyArray(z.nullable(z.string())),
  extensions: readonlyArray(openExtensionSchema),
  clock: z.number(),
  candidates: readonlyArray(candidateRowSchema),
  appeals: readonlyArray(readonlyObject({ ...appealSchema.shape, seat: z.string() })),
  withdrawn: readonlyArray(withdrawnTaskSchema),
});
export type ExamSessionOverview = z.infer<typeof examSessionOverviewSchema>;

export const reviewedLabSchema = readonlyObject({
  titles: unverifiedLabSchema.shape.titles,
  /** From 0 to 100. For a lab in progress, this is the grade that it would receive now. */
  grade: z.number(),
  /** The verified run. Absent if the server has no run or could not verify it. */
  save: z.exactOptional(z.unknown()),
});
export type ReviewedLab = z.infer<typeof reviewedLabSchema>;

export const questionOutline = outline<ExamQuestion>({
  id: z.string(),
  options: z.array(z.object({})),
  text: z.object({}),
});
const attemptOutline = outline<ExamAttempt>({ seed: z.number(), tasks: z.array(z.object({})) });

/** A candidate's tasks and answers with the answer key, as the instructor sees them. */
export const candidatePaperReviewSchema = readonlyObject({
  name: z.string(),
  now: candidateExamStatusSchema,
  /** The attempt so far, with the original question and option IDs. */
  sitting: attemptOutline,
  items: readonlyArray(questionOutline),
  labs: z.readonly(z.record(z.string(), reviewedLabSchema)),
  /** The IDs of the tasks that are excluded from the score. */
  withdrawn: readonlyArray(z.string()),
  /** Null until the exam has been graded. */
  score: z.nullable(examScoreSchema),
});
export type CandidatePaperReview = z.infer<typeof candidatePaperReviewSchema>;

/** The data that is printed on a candidate's certificate. */
export const issuedCertificateSchema = readonlyObject({
  name: z.string(),
  code: z.string(),
  points: z.number(),
  finishedAt: z.number(),
});
export type IssuedCertificate = z.infer<typeof issuedCertificateSchema>;

/** The result of validating an answer key by running each option in the simulator. */
export const answerKeyValidationSchema = readonlyObject({
  holds: z.boolean(),
  /** One message for each problem with the answer key. */
  faults: readonlyArray(z.string()),
});
export type AnswerKeyValidation = z.infer<typeof answerKeyValidationSchema>;
