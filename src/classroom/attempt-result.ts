import type { Medal } from '#domain';
import type { ReplayFailure } from '#session';
import type { DeskProgress } from './desk-progress.ts';

/** Describes why a run failed verification. */
export interface VerificationFailure {
  /** The first invalid log entry, or null if no single entry is at fault, as with a final hash mismatch. */
  readonly seq: number | null;
  readonly why: ReplayFailure['why'] | 'notGiven';
}

/** The server's verification of one attempt. */
export interface AttemptResult {
  readonly attempt: number;
  /** The rules under which the attempt was last played. */
  readonly simVersion: number;
  /** The progress that the replay reached, or null if it could not start. */
  readonly row: DeskProgress | null;
  readonly doubt: VerificationFailure | null;
  /** The points (0 to 100) and the medal. Null, rather than 0, if verification failed. */
  readonly score: { readonly points: number; readonly medal: Medal } | null;
  /** The number of faults that the instructor injected. */
  readonly faults: number;
  readonly hints: number;
}
