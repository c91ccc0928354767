import type { World } from '#domain';
import type { RunGrading } from './game-setup.ts';
import type { Permissions } from './modes.ts';

/** The parts of a game that determine whether its run is sealed. */
export interface SealConditions {
  readonly grading: RunGrading | null;
  readonly can: Permissions;
  readonly isReview: boolean;
}

/**
 * Whether a run's debrief and save file are withheld. Both contain the causes and the solution, so a run that is
 * graded or has no hints gets them only when it has ended or can no longer earn a grade.
 */
export const isSealed = ({ grading, can, isReview }: SealConditions, { goal }: World): boolean =>
  goal.outcome === 'running' &&
  !isReview &&
  (grading !== null || (can.objectives && (!can.hints || !can.answerHint)));
