import type { CandidateRow } from './hosted-types.ts';

/** Candidate states, sorted by how urgently they need the instructor's attention. */
export const candidateStatuses = [
  'unverified',
  'asked',
  'late',
  'offline',
  'working',
  'new',
  'ended',
  'absent',
] as const;
export type CandidateStatus = (typeof candidateStatuses)[number];

/** A browser that has not synced for this long is considered offline. */
const OFFLINE_AFTER_MS = 15_000;

/** Returns the state that the instructor dashboard shows. `clock` is the server's wall-clock time in ms. */
export function getCandidateStatus(
  { unverified, isAskedFor, now, heard, isLateWorkDeclined }: CandidateRow,
  clock: number,
): CandidateStatus {
  if (unverified.length > 0) return 'unverified';
  if (isAskedFor) return 'asked';
  if (now.late > 0 && !isLateWorkDeclined) return 'late';
  if (now.isOver) return now.begunAt === null ? 'absent' : 'ended';
  if (now.begunAt === null) return 'new';
  return heard !== null && clock - heard > OFFLINE_AFTER_MS ? 'offline' : 'working';
}

/** Whether a candidate has started the exam and can still change their answers. */
export const isWorking = ({ now }: Pick<CandidateRow, 'now'>): boolean => now.begunAt !== null && !now.isOver;

export function sortCandidatesByUrgency(
  candidates: readonly CandidateRow[],
  clock: number,
): readonly CandidateRow[] {
  const rank = (one: CandidateRow) => candidateStatuses.indexOf(getCandidateStatus(one, clock));
  return candidates.toSorted((one, other) => rank(one) - rank(other));
}
