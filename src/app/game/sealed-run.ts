import type { World } from '#domain';
import { areStepsHidden } from '#session';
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
 * graded, has no hints or hides its steps gets them only when it has ended or can no longer earn a grade.
 */
export const isSealed = ({ grading, can, isReview }: SealConditions, world: World): boolean =>
  world.goal.outcome === 'running' &&
  !isReview &&
  (grading !== null || areStepsHidden(world) || (can.objectives && (!can.hints || !can.answerHint)));
