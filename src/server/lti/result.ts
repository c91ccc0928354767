import type { Grade } from '../judge/run-verifier.ts';

/** A score to send to a platform, from 0 to 100 points. */
export interface Score {
  readonly points: number;
  readonly progress: 'InProgress' | 'Completed';
}

/** Serializes a score for storage. Equal scores produce equal strings. */
const textOf = ({ points, progress }: Score): string => `${points} ${progress}`;

export function scoreOf(text: string): Score {
  const [points, progress] = text.split(' ');
  return { points: Number(points), progress: progress === 'Completed' ? progress : 'InProgress' };
}

/**
 * Returns the serialized score that now applies, or an empty string if there is none. A finished run's score
 * remains until the next run finishes. An unverified run has no effect.
 */
export function newestResult(before: string, grade: Grade | null): string {
  if (grade === null) return before;
  if (grade.isOver) return textOf({ points: grade.points, progress: 'Completed' });
  const isWorthless = grade.points === 0 || before.endsWith('Completed');
  return isWorthless ? before : textOf({ points: grade.points, progress: 'InProgress' });
}
