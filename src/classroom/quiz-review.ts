import type { Assessment } from '#exam';
import { type GradingPolicy, getWeight, type QuizReviewTime } from './class-record.ts';

/** Returns when a quiz shows its review. By default, it waits if the result counts for a grade or the learning gain. */
export function getQuizReviewTime(quiz: {
  readonly grading?: GradingPolicy | undefined;
  readonly assessment?: Assessment | undefined;
}): QuizReviewTime {
  const hasResult = getWeight(quiz.grading) > 0 || quiz.assessment !== undefined;
  return quiz.grading?.review ?? (hasResult ? 'afterClose' : 'immediate');
}
