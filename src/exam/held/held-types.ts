import type { RecordedRun } from '#session';
import type { Evidence } from '../evidence.ts';
import type { Exam } from '../exam-schema.ts';
import type { ExamObjective, PracticeItem } from '../item-schema.ts';
import type { Sitting } from '../sitting.ts';
import type { ExamWindow, TimedAct } from './held-time.ts';

/** What a trainer decides when he makes a sitting. */
export interface NewHeldExam extends ExamWindow {
  readonly title: string;
  readonly examId: string;
  /** What a candidate has to type besides the number; empty: nothing. */
  readonly password: string;
  /** The same tasks for everybody, or each his own. */
  readonly draw: 'same' | 'own';
  /** How long results and certificates are kept, in days from the end. */
  readonly keptDays: number;
  /** Withholds the review and the evidence until the sitting closes or the instructor releases them. */
  readonly holdReview?: boolean;
}

/** The run of a room, as a candidate's browser sends it: what it was and came to is found by living through it. */
export interface RoomRun extends Partial<Pick<RecordedRun, 'simVersion' | 'earlier'>> {
  readonly entries: readonly unknown[];
  readonly now: number;
  readonly hash: string | null;
}

/** How an exam stands that is held by the class server. All instants are the server's wall-clock ms. */
export interface HeldNow {
  readonly clock: number;
  readonly extraMinutes: number;
  readonly begunAt: number | null;
  /** When time is up; null before the beginning. */
  readonly endsAt: number | null;
  /** Nothing more is taken, except what the trainer lets count. */
  readonly isOver: boolean;
  /** How many acts the server has. */
  readonly kept: number;
  /** Answers and runs of rooms that came after the end, and do not count. */
  readonly late: number;
}

/** What a candidate may know before he begins. */
export interface HeldFacts extends ExamWindow {
  readonly title: string;
  readonly name: string;
  readonly exam: Exam;
}

/** The tasks as they are asked. `Level`: what a room is made of, without solution, hints and coach. */
export interface Paper<Level = unknown> {
  readonly sitting: Sitting;
  readonly items: readonly PracticeItem[];
  readonly levels: readonly Level[];
  /** How long each room takes, about, by the id of its level. */
  readonly minutes: Readonly<Record<string, number>>;
}

/** What a candidate's browser asks for when it comes in. */
export interface HeldSeat<Level = unknown> {
  readonly facts: HeldFacts;
  readonly now: HeldNow;
  /** Null before the beginning. */
  readonly paper: Paper<Level> | null;
  /** What the server has got of this exam, perhaps from another computer. */
  readonly acts: readonly TimedAct[];
  readonly rooms: Readonly<Record<string, RoomRun>>;
}

/** What a candidate's browser sends: acts from a number on, counted from 0, and the runs of rooms that have gone on. */
export interface HeldNews {
  readonly from: number;
  readonly acts: readonly TimedAct[];
  readonly rooms: Readonly<Record<string, RoomRun>>;
}

/** What a candidate says against the marking of a task; null: the trainer has not answered. */
export interface Appeal {
  readonly task: string;
  readonly said: string;
  readonly answer: string | null;
}

/** A task that counts for nobody any more, and why. */
export interface Withdrawn {
  readonly task: string;
  readonly why: string;
}

/** What may have changed of a result. */
export interface ResultNews {
  readonly code: string;
  readonly appeals: readonly Appeal[];
  readonly withdrawn: readonly Withdrawn[];
}

/** What a candidate sees after his end. */
export interface HeldResult {
  /** By which everybody can ask the server for this marking. */
  readonly code: string;
  readonly evidence: Evidence;
  /** The questions that were asked, with keys and reasons. */
  readonly items: readonly PracticeItem[];
  readonly objectives: readonly ExamObjective[];
}

/** What a server says of a certificate that it has issued. */
export interface CertificateAnswer {
  /** The exam was marked anew since: what stands here is not what stands on the sheet. */
  readonly isChanged: boolean;
  readonly name: string;
  /** What the exam is called, by language. */
  readonly titles: Readonly<Record<string, string>>;
  readonly finishedAt: number;
  readonly points: number;
  readonly isPassed: boolean;
  /** Until when the server can say so. */
  readonly keptUntil: number;
}

/** A candidate as the trainer sees him. */
export interface CandidateRow {
  readonly id: string;
  readonly name: string;
  /** Somebody with another browser asks for this seat. */
  readonly isAskedFor: boolean;
  readonly now: HeldNow;
  /** When his browser was last heard of; null: never. */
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

/** A sitting as the trainer sees it. */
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

/** What the engine says of a question when it plays each answer again. */
export interface Proof {
  readonly holds: boolean;
  /** What is wrong with its key, a line each. */
  readonly faults: readonly string[];
}

/** An exam that a sitting can be made of. */
export type ExamOffer = Pick<Exam, 'id' | 'minutes' | 'text'>;
