import { type GradingPolicy, getWeight, type QuizReviewTime } from './class-record.ts';

/** Returns when a quiz shows its review. By default, only a graded quiz under version 2 withholds it. */
export function getQuizReviewTime(policy: GradingPolicy = {}): QuizReviewTime {
  return policy.review ?? (policy.version === 2 && getWeight(policy) > 0 ? 'afterClose' : 'immediate');
}
