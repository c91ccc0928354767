import type { Medal } from '#domain';
import type { ReplayFailure } from '#session';
import type { DeskProgress } from './desk-progress.ts';

/** Describes why a run failed verification. */
export interface VerificationFailure {
  /** The first invalid log entry, or null if no single entry is at fault, as with a final hash mismatch. */
  readonly seq: number | null;
  readonly why: ReplayFailure['why'] | 'notGiven';
}

/** A shortcoming of a graded attempt. `id` names an objective or a cause in the level, and is otherwise empty. */
export interface AttemptMistake {
  readonly kind:
    | 'unmetObjective'
    | 'unfixedCause'
    | 'wrongDiagnosis'
    | 'ownOutage'
    | 'unsafeAct'
    | 'weakness'
    | 'usersDown'
    | 'dataLoss';
  readonly id: string;
}

/** Why an attempt that ends at a certain time is not graded. */
export type UngradedReason = 'closed' | 'overdue' | 'attemptLimit';

/** The server's verification of one attempt. */
export interface AttemptResult {
  readonly attempt: number;
  /** The rules under which the attempt was last played. */
  readonly simVersion: number;
  /** The progress that the replay reached, or null if it could not start. */
  readonly row: DeskProgress | null;
  readonly doubt: VerificationFailure | null;
  /**
   * The points (0 to 100) and the medal. Null, rather than 0, if verification failed. In a case with grading
   * version 2, `diagnosis` is the part of the points that the diagnosis earned.
   */
  readonly score: { readonly points: number; readonly medal: Medal; readonly diagnosis?: number } | null;
  /** Present if the run was not played to the end and is graded as it stood. */
  readonly ending?: 'restarted' | 'unfinished';
  /** The points that an unfinished run went on to earn. Absent until that run ends. */
  readonly laterPoints?: number;
  /** Present if the trainee revealed the answer, after a warning. */
  readonly hasSeenAnswer?: true;
  /** Present in a gradebook if the grading policy excludes the attempt. */
  readonly ungraded?: UngradedReason;
  /** The number of faults that the instructor injected. */
  readonly faults: number;
  readonly hints: number;
  /** When the server received the end of the attempt or its latest change, in wall-clock ms. */
  readonly endedAt?: number;
  /** Present if the attempt was played to the end or graded as it stood. */
  readonly mistakes?: readonly AttemptMistake[];
}
