import { createStore } from '../store/external-store.ts';

/** The LMS connection status that is shown to the trainee. */
export interface LmsNews {
  readonly line: 'none' | 'ungraded' | 'sending' | 'arrived' | 'waiting';
  /** Whether the run is too large for the LMS to store. */
  readonly isLong: boolean;
  /** Whether a run from an earlier visit cannot be resumed. */
  readonly isForeign: boolean;
}

export const lmsNews = createStore<LmsNews>({ line: 'arrived', isLong: false, isForeign: false });

export const tellNews = (change: Partial<LmsNews>): void => {
  const now = lmsNews.get();
  const next = { ...now, ...change };
  if (JSON.stringify(now) !== JSON.stringify(next)) lmsNews.set(next);
};
