import type { World } from '#domain';
import type { Game } from './game.ts';

/**
 * Whether a run's debrief and save file are withheld. Both contain the causes and the solution, so a run that is
 * graded or has no hints gets them only when it has ended or can no longer earn a grade.
 */
export const isSealed = ({ grading, can, isReview }: Game, { goal }: World): boolean =>
  goal.outcome === 'running' &&
  !isReview &&
  (grading !== null || (can.objectives && (!can.hints || !can.answerHint)));
