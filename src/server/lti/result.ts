import type { LabGrade } from '../lab/lab-grades.ts';

/** A score to send to a platform, from 0 to 100 points. */
export interface LtiScore {
  readonly points: number;
  readonly progress: 'InProgress' | 'Completed';
}

/** Serializes a score for storage. Equal scores produce equal strings. */
export const serializeScore = ({ points, progress }: LtiScore): string => `${points} ${progress}`;

export function parseStoredScore(text: string): LtiScore {
  const [points, progress] = text.split(' ');
  return { points: Number(points), progress: progress === 'Completed' ? progress : 'InProgress' };
}

/**
 * Returns the serialized score for a lab and the time at which it was earned, or null if the score `before` still
 * applies. The score of an unfinished run is reported as in progress. An unverified attempt has no effect.
 */
export function computeLabScore(
  before: string,
  { attempts, counted }: LabGrade,
): { readonly result: string; readonly endedAt: number | undefined } | null {
  if (counted === null && before.endsWith('Completed')) return null;
  const source = counted ?? attempts.findLast(({ score }) => score !== null && score.points > 0);
  if (!source?.score) return null;
  const isFinal = counted !== null && counted.ending !== 'unfinished';
  if (!isFinal && source.score.points === 0 && before === '') return null;
  const result = serializeScore({ ...source.score, progress: isFinal ? 'Completed' : 'InProgress' });
  return result === before ? null : { result, endedAt: source.endedAt };
}
