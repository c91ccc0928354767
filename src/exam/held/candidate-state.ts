import type { CandidateRow } from './held-types.ts';

/** How a candidate stands, whoever needs the trainer first. */
export const candidateStates = [
  'unverified',
  'asked',
  'late',
  'offline',
  'working',
  'new',
  'ended',
  'absent',
] as const;
export type CandidateState = (typeof candidateStates)[number];

/** No word from a browser for this long: its line is down. */
const SILENT_MS = 15_000;

/** How somebody stands now. `clock`: the server's wall-clock ms. */
export function stateOf({ unverified, isAskedFor, now, heard }: CandidateRow, clock: number): CandidateState {
  if (unverified.length > 0) return 'unverified';
  if (isAskedFor) return 'asked';
  if (now.late > 0) return 'late';
  if (now.isOver) return now.begunAt === null ? 'absent' : 'ended';
  if (now.begunAt === null) return 'new';
  return heard !== null && clock - heard > SILENT_MS ? 'offline' : 'working';
}

/** The candidates in the order in which somebody should look after them. */
export function byState(candidates: readonly CandidateRow[], clock: number): readonly CandidateRow[] {
  const rank = (one: CandidateRow) => candidateStates.indexOf(stateOf(one, clock));
  return candidates.toSorted((one, other) => rank(one) - rank(other));
}
