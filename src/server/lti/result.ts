import type { Grade } from '../judge/run-verifier.ts';

/** A result as a platform gets it: from 0 to 100. */
export interface Score {
  readonly points: number;
  readonly progress: 'InProgress' | 'Completed';
}

/** The result as the store keeps it, so that equal ones are equal texts. */
const textOf = ({ points, progress }: Score): string => `${points} ${progress}`;

/** Reads a result that the store has kept. */
export function scoreOf(text: string): Score {
  const [points, progress] = text.split(' ');
  return { points: Number(points), progress: progress === 'Completed' ? progress : 'InProgress' };
}

/**
 * The result that counts from now on; empty while there is none. A run that has ended counts until the next one has, and
 * one that is not confirmed changes nothing.
 */
export function newestResult(before: string, grade: Grade | null): string {
  if (grade === null) return before;
  if (grade.isOver) return textOf({ points: grade.points, progress: 'Completed' });
  const isWorthless = grade.points === 0 || before.endsWith('Completed');
  return isWorthless ? before : textOf({ points: grade.points, progress: 'InProgress' });
}
