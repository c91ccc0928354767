import type { PercentageGrade } from '../verifier/run-verifier.ts';

/** A score to send to a platform, from 0 to 100 points. */
export interface LtiScore {
  readonly points: number;
  readonly progress: 'InProgress' | 'Completed';
}

/** Serializes a score for storage. Equal scores produce equal strings. */
const serializeScore = ({ points, progress }: LtiScore): string => `${points} ${progress}`;

export function parseStoredScore(text: string): LtiScore {
  const [points, progress] = text.split(' ');
  return { points: Number(points), progress: progress === 'Completed' ? progress : 'InProgress' };
}

/**
 * Returns the serialized score that now applies, or an empty string if there is none. A finished run's score
 * remains until the next run finishes. An unverified run has no effect.
 */
export function computeScoreToReport(before: string, grade: PercentageGrade | null): string {
  if (grade === null) return before;
  if (grade.isOver) return serializeScore({ points: grade.points, progress: 'Completed' });
  const keepsPrevious = grade.points === 0 || before.endsWith('Completed');
  return keepsPrevious ? before : serializeScore({ points: grade.points, progress: 'InProgress' });
}
