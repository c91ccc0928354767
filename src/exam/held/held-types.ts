import type { RecordedRun } from '#session';
import type { Evidence } from '../evidence.ts';
import type { Exam } from '../exam-schema.ts';
import type { ExamObjective, PracticeItem } from '../item-schema.ts';
import type { Sitting } from '../sitting.ts';
import type { ExamWindow, TimedAct } from './held-time.ts';

/** The settings that an instructor chooses when creating an exam session. */
export interface NewHeldExam extends ExamWindow {
  readonly title: string;
  readonly examId: string;
  /** The password that candidates enter in addition to the PIN. Empty if none is required. */
  readonly password: string;
  /** Whether all candidates get the same tasks or each gets a separate draw. */
  readonly draw: 'same' | 'own';
  /** How many days results and certificates are retained after the session closes. */
  readonly keptDays: number;
  /** Withholds the review and the evidence until the session closes or the instructor releases them. */
  readonly holdReview?: boolean;
}

/** A lab run submitted by a candidate's browser. The server replays it to determine the result. */
export interface RoomRun extends Partial<Pick<RecordedRun, 'simVersion' | 'earlier'>> {
  readonly entries: readonly unknown[];
  readonly now: number;
  readonly hash: string | null;
}

/** The status of a candidate's hosted exam. All times are in ms, by the server's wall clock. */
export interface HeldNow {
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
}

/** The details that a candidate can see before starting. */
export interface HeldFacts extends ExamWindow {
  readonly title: string;
  readonly name: string;
  readonly exam: Exam;
}

/** The tasks that are sent to a candidate. Lab levels have no solution, hints or coach. */
export interface Paper<Level = unknown> {
  readonly sitting: Sitting;
  readonly items: readonly PracticeItem[];
  readonly levels: readonly Level[];
  /** The estimated duration of each lab, by level ID. */
  readonly minutes: Readonly<Record<string, number>>;
}

/** The data that a candidate's browser loads when it opens the exam. */
export interface HeldSeat<Level = unknown> {
  readonly facts: HeldFacts;
  readonly now: HeldNow;
  /** Null until the candidate starts. */
  readonly paper: Paper<Level> | null;
  /** The actions that the server has already received, possibly from another computer. */
  readonly acts: readonly TimedAct[];
  readonly rooms: Readonly<Record<string, RoomRun>>;
}

/**
 * An update from a candidate's browser: the actions starting at zero-based index `from`, and any changed lab
 * runs.
 */
export interface HeldNews {
  readonly from: number;
  readonly acts: readonly TimedAct[];
  readonly rooms: Readonly<Record<string, RoomRun>>;
}

/** A candidate's objection to how a task was graded. `answer` is null until the instructor replies. */
export interface Appeal {
  readonly task: string;
  readonly said: string;
  readonly answer: string | null;
}

/** A task that is excluded from grading for all candidates, with the reason. */
export interface Withdrawn {
  readonly task: string;
  readonly why: string;
}

/** The parts of a result that can change after it is issued. */
export interface ResultNews {
  readonly code: string;
  readonly appeals: readonly Appeal[];
  readonly withdrawn: readonly Withdrawn[];
}

/** The result and review that a candidate sees after finishing. */
export interface HeldResult {
  /** The public verification code for this result. */
  readonly code: string;
  readonly evidence: Evidence;
  /** The questions in the exam, including answer keys and explanations. */
  readonly items: readonly PracticeItem[];
  readonly objectives: readonly ExamObjective[];
}

/** The server's response to a certificate lookup. */
export interface CertificateAnswer {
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
}

/** A candidate as shown on the instructor dashboard. */
export interface CandidateRow {
  readonly id: string;
  readonly name: string;
  /** Whether another browser has requested this seat. */
  readonly isAskedFor: boolean;
  readonly now: HeldNow;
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

/** `exclude` grades the candidate on the remaining tasks. `noCredit` counts the lab as not attempted. */
export type LabDecision = 'exclude' | 'noCredit';

/** All that a candidate can see while the review is withheld. */
export type ExamScore = Pick<Evidence['result'], 'points' | 'isPassed'>;

/** An exam session as shown on the instructor dashboard. */
export interface HeldOverview {
  readonly facts: Omit<HeldFacts, 'name'> & Pick<NewHeldExam, 'password' | 'draw'>;
  readonly pin: string;
  readonly isLocked: boolean;
  readonly isReviewHeld: boolean;
  readonly clock: number;
  readonly candidates: readonly CandidateRow[];
  readonly appeals: readonly (Appeal & { readonly seat: string })[];
  readonly withdrawn: readonly Withdrawn[];
}

/** The result of validating an answer key by running each option in the simulator. */
export interface Proof {
  readonly holds: boolean;
  /** One message for each problem with the answer key. */
  readonly faults: readonly string[];
}

/** An exam for which an instructor can create a session. */
export type ExamOffer = Pick<Exam, 'id' | 'minutes' | 'text'>;
