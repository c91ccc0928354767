import { createStore } from '../store/external-store.ts';

/** What the trainee should know of the line to the learning platform. */
export interface LmsNews {
  readonly line: 'none' | 'ungraded' | 'sending' | 'arrived' | 'waiting';
  /** The run does not fit into what the platform keeps. */
  readonly isLong: boolean;
  /** The run of an earlier visit cannot go on. */
  readonly isForeign: boolean;
}

export const lmsNews = createStore<LmsNews>({ line: 'arrived', isLong: false, isForeign: false });

/** Changes some of it. */
export const tellNews = (change: Partial<LmsNews>): void => {
  const now = lmsNews.get();
  const next = { ...now, ...change };
  if (JSON.stringify(now) !== JSON.stringify(next)) lmsNews.set(next);
};
