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
  /** Whether to withhold the review and evidence until the session closes or the instructor releases them. */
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
export interface Announcement {
  readonly id: number;
  readonly at: number;
  readonly text: string;
}

/** The session details that the instructor can change at any time. */
export type LiveSessionDetails = Required<
  Pick<StoredExamSettings, 'until' | 'sharedExtraMinutes' | 'announcements' | 'center'>
>;

/** A lab run submitted by a candidate's browser. The server replays it to determine the result. */
export interface LabRun extends Partial<Pick<RecordedRun, 'simVersion' | 'earlier'>> {
  readonly entries: readonly unknown[];
  readonly now: number;
  readonly hash: string | null;
}

/** The status of a candidate's hosted exam. All times are in ms, by the server's wall clock. */
export interface CandidateExamStatus {
  readonly clock: number;
  readonly extraMinutes: number;
  readonly begunAt: number | null;
  /** The deadline, or null if the candidate has not started. */
  readonly endsAt: number | null;
  /** Whether the exam has ended. Later submissions count only if the instructor accepts them. */
  readonly isOver: boolean;
  /** The number of actions that the server has stored. */
  readonly kept: number;
  /** The number of answers and lab runs that arrived late and do not count. */
  readonly late: number;
  /** Present only in responses to the candidate. */
  readonly session?: LiveSessionDetails;
}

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
export interface Appeal {
  readonly task: string;
  readonly said: string;
  readonly answer: string | null;
}

/** A task that is excluded from grading for all candidates, with the reason. */
export interface WithdrawnTask {
  readonly task: string;
  readonly why: string;
}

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

/** A candidate as shown on the instructor dashboard. */
export interface CandidateRow {
  readonly id: string;
  readonly name: string;
  /** The attempt number. Present only if a course's trainee has more than one attempt. */
  readonly attempt?: number;
  /** Whether another browser has requested this seat. */
  readonly isAskedFor: boolean;
  readonly now: CandidateExamStatus;
  /** When the candidate's browser last synced, or null if it never has. */
  readonly heard: number | null;
  readonly done: number;
  readonly tasks: number;
  readonly points: number | null;
  readonly isPassed: boolean;
  /** Labs that could not be verified. No new result is issued until the instructor has decided on each. */
  readonly unverified: readonly UnverifiedLab[];
}

export interface UnverifiedLab {
  readonly task: string;
  /** The level's title, by language. */
  readonly titles: Readonly<Record<string, string>>;
}

/**
 * The instructor's decision on a lab that could not be verified. `exclude` grades the candidate on the
 * remaining tasks. `noCredit` counts the lab as not attempted.
 */
export type UnverifiedLabDecision = 'exclude' | 'noCredit';

/** The points and the pass result, which is all that a candidate can see while the review is withheld. */
export type ExamScore = Pick<ExamEvidence['result'], 'points' | 'isPassed'>;

/** A trainee who can still start an attempt because of an extension. */
export interface OpenExtension {
  readonly name: string;
  readonly until: number;
}

/** An exam session as shown on the instructor dashboard. */
export interface ExamSessionOverview {
  readonly facts: Omit<ExamDetailsBeforeStart, 'name'> & Pick<ExamSessionSettings, 'password' | 'draw'>;
  readonly session: LiveSessionDetails;
  readonly pin: string;
  /** Present if the session is an activity in a course, which controls admission and the closing time. */
  readonly course?: { readonly courseId: string; readonly coursePin: string };
  readonly isLocked: boolean;
  readonly isReviewHeld: boolean;
  readonly extensions: readonly OpenExtension[];
  readonly clock: number;
  readonly candidates: readonly CandidateRow[];
  readonly appeals: readonly (Appeal & { readonly seat: string })[];
  readonly withdrawn: readonly WithdrawnTask[];
}

/** A candidate's tasks and answers with the answer key, as the instructor sees them. */
export interface CandidatePaperReview {
  readonly name: string;
  readonly now: CandidateExamStatus;
  /** The attempt so far, with the original question and option IDs. */
  readonly sitting: ExamAttempt;
  readonly items: readonly ExamQuestion[];
  readonly labs: Readonly<Record<string, ReviewedLab>>;
  /** The IDs of the tasks that are excluded from the score. */
  readonly withdrawn: readonly string[];
  /** Null until the exam has been graded. */
  readonly score: ExamScore | null;
}

export interface ReviewedLab extends Pick<UnverifiedLab, 'titles'> {
  /** From 0 to 100. For a lab in progress, this is the grade that it would receive now. */
  readonly grade: number;
  /** The verified run. Absent if the server has no run or could not verify it. */
  readonly save?: unknown;
}

/** The data that is printed on a candidate's certificate. */
export interface IssuedCertificate {
  readonly name: string;
  readonly code: string;
  readonly points: number;
  readonly finishedAt: number;
}

/** The result of validating an answer key by running each option in the simulator. */
export interface AnswerKeyValidation {
  readonly holds: boolean;
  /** One message for each problem with the answer key. */
  readonly faults: readonly string[];
}

/** An exam for which an instructor can create a session. */
export type HostableExam = Pick<Exam, 'id' | 'minutes' | 'text'>;
