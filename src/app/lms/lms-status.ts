import type { ScormResult } from '#lms';
import { createStore } from '../platform/store/external-store.ts';

/** The LMS connection status that is shown to the trainee. */
export interface LmsStatus {
  readonly line: 'none' | 'ungraded' | 'sending' | 'arrived' | 'waiting';
  /** Whether the run is too large for the LMS to store. */
  readonly isLong: boolean;
  /** Whether the LMS has room for only the current and best designs of a challenge. */
  readonly isCondensed: boolean;
  /** Whether the LMS has no room for some of the trainee's files. */
  readonly hasLocalFiles: boolean;
  /** Whether a run from an earlier visit cannot be resumed. */
  readonly isForeign: boolean;
  /** The attempt's result in the LMS, including anything that is being sent. */
  readonly result: ScormResult;
  /** The run that is open in the rack room. */
  readonly run: { readonly levelId: string; readonly isGraded: boolean } | null;
}

export const lmsStatusStore = createStore<LmsStatus>({
  line: 'arrived',
  isLong: false,
  isCondensed: false,
  hasLocalFiles: false,
  isForeign: false,
  result: { grade: 0, status: 'incomplete' },
  run: null,
});

export const updateLmsStatus = (change: Partial<LmsStatus>): void => {
  const current = lmsStatusStore.get();
  const next = { ...current, ...change };
  if (JSON.stringify(current) !== JSON.stringify(next)) lmsStatusStore.set(next);
};
