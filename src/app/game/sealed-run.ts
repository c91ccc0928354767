import type { World } from '#domain';
import type { Game } from './game.ts';

/**
 * Whether a run's debrief and save file are withheld. Both contain the causes and the solution, so a run that is
 * graded or has no hints gets them only when it has ended.
 */
export const isSealed = ({ grading, aids }: Pick<Game, 'grading' | 'aids'>, { goal }: World): boolean =>
  goal.outcome === 'running' && (grading !== null || !aids.hints || !aids.answerHint);
