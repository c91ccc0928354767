import type { ScormMode, ScormResult } from '#lms';
import { createStore } from '../../platform/store/external-store.ts';

/** The conditions under which an LMS has launched a SCORM package. */
export interface LmsLaunch {
  readonly mode: ScormMode;
  /** The result that the LMS had at launch. */
  readonly recorded: ScormResult;
  /** Whether the exam can be taken only once in this LMS attempt. */
  readonly isOneSitting: boolean;
  /** The certificate numbers of the sittings that earlier, graded sessions recorded. */
  readonly gradedSittings?: readonly string[];
}

/** Set by a SCORM package before the game starts. Null outside a package. */
export const lmsLaunch = createStore<LmsLaunch | null>(null);

/** Whether this is a SCORM package whose results the LMS does not record. */
export const isUngradedLaunch = (): boolean => (lmsLaunch.get()?.mode ?? 'graded') !== 'graded';
