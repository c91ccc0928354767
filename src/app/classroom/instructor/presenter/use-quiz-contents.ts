import { examRoutes } from '#api';
import type { Gradebook } from '#classroom';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { useInstructorQuery } from '../data/instructor-api.ts';
import { listQuizContents } from './quiz-review.ts';
import type { SlideContent } from './slides.ts';

/** The papers that closing has submitted are graded a moment later. */
const POLL_MS = 5000;

/** Loads the slides of a finished quiz. It has a review only if trainees can see their own and nobody is at work. */
export function useQuizContents(
  { activities, rows }: Gradebook,
  id: string,
): { readonly contents: readonly SlideContent[]; readonly problem: ApiError | null } {
  const overview = useInstructorQuery(examRoutes.getOverview({ id }), POLL_MS);
  const analysis = useInstructorQuery(examRoutes.getAnalysis({ id }), POLL_MS);
  const problem = overview.problem ?? analysis.problem;
  if (overview.data === undefined || analysis.data === undefined)
    return {
      contents: [{ kind: 'submissions' }, ...(problem ? [] : [{ kind: 'loading' } as const])],
      problem,
    };
  const index = activities.findIndex((one) => one.id === id);
  const isReviewHeld =
    overview.data.isReviewHeld ||
    overview.data.sharedWith.length > 0 ||
    rows.some(({ cells: { [index]: cell } }) =>
      (cell?.sittings ?? [cell]).some((one) => one?.exam === 'running'),
    );
  const review = isReviewHeld ? [] : listQuizContents(analysis.data);
  return { contents: [{ kind: 'submissions', isReviewHeld }, ...review], problem };
}
