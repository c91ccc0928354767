import { type GradingPolicy, getWeight, type QuizReviewTime, type QuizSelection } from './class-record.ts';

/** Returns when a quiz shows its review. By default, it waits if the result counts for a grade or the learning gain. */
export function getQuizReviewTime(quiz: {
  readonly grading?: GradingPolicy | undefined;
  readonly assessment?: QuizSelection['assessment'];
}): QuizReviewTime {
  const hasResult = getWeight(quiz.grading) > 0 || quiz.assessment !== undefined;
  return quiz.grading?.review ?? (hasResult ? 'afterClose' : 'immediate');
}
