import type { Route } from '../../platform/routes/route.ts';

/** The ID of Cluster Room's own exam, which follows no certification. */
export const FUNDAMENTALS_EXAM = 'clusters-in-brief';

/**
 * Returns an exam's route. `page` is `room` for the current lab, or a certificate number and an optional
 * subpage.
 */
export const examRoute = (
  examId: string,
  ...page: readonly string[]
): Extract<Route, { screen: 'practice' }> => ({
  screen: 'practice',
  path: [examId, ...page],
});
