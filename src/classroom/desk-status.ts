import type { AttemptResult } from './attempt-result.ts';
import type { DeskOverview } from './messages.ts';

/** Desk statuses, sorted by how urgently they need the instructor's attention. */
export const DESK_STATUSES = [
  'hand',
  'doubt',
  'reportDue',
  'repeating',
  'stuck',
  'outage',
  'offline',
  'idle',
  'fine',
  'verifying',
  'new',
  'won',
  'lost',
] as const;
export type DeskStatus = (typeof DESK_STATUSES)[number];

/** A desk that has sent no message for this long is considered offline. */
export const OFFLINE_AFTER_MS = 25_000;
/** A trainee who has done nothing for this long is shown as idle, because they may be stuck. */
export const IDLE_MS = 5 * 60_000;

/** Whether a desk whose last message arrived at `heard` is still connected at `clock`. Both are wall-clock times. */
export const isDeskConnected = (heard: number, clock: number): boolean => clock - heard <= OFFLINE_AFTER_MS;

/** Returns the status that the instructor dashboard shows. `clock` is the server's wall-clock time in ms. */
export function getDeskStatus(desk: DeskOverview, clock: number): DeskStatus {
  // A trainee who has left cannot lower their hand.
  if (desk.isHandRaised && isDeskConnected(desk.heard ?? 0, clock)) return 'hand';
  if (desk.doubt !== null) return 'doubt';
  if (desk.row === null && desk.isVerifying) return 'verifying';
  if (desk.row === null || desk.heard === null) return 'new';
  if (desk.row.outcome !== 'running') return desk.row.outcome;
  if (desk.isReportDue) return 'reportDue';
  if (desk.struggle !== undefined) return desk.struggle.kind;
  if (desk.row.withoutMail > 0) return 'outage';
  if (!isDeskConnected(desk.heard, clock)) return 'offline';
  return clock - (desk.acted ?? desk.heard) > IDLE_MS ? 'idle' : 'fine';
}

/** Sorts desks by urgency, then by downtime. Desks with a pending seat request come first. */
export function sortDesksByUrgency(desks: readonly DeskOverview[], clock: number): readonly DeskOverview[] {
  const lost = ({ row }: DeskOverview) => row?.lostUserMs ?? 0;
  return desks.toSorted(
    (one, other) =>
      Number(other.isAskedFor) - Number(one.isAskedFor) ||
      DESK_STATUSES.indexOf(getDeskStatus(one, clock)) - DESK_STATUSES.indexOf(getDeskStatus(other, clock)) ||
      lost(other) - lost(one),
  );
}

const diagnosisRanks = { incorrect: 0, partial: 1, correct: 2 } as const;

/** Ranks desks by completion, objectives, diagnosis and downtime, so that neither idling nor guessing ranks first. */
export function rankDesks<Ranked extends Pick<DeskOverview, 'row'>>(
  desks: readonly Ranked[],
): readonly Ranked[] {
  const diagnosisOf = (row: DeskOverview['row']) => diagnosisRanks[row?.diagnosis?.grade ?? 'incorrect'];
  return desks.toSorted(
    ({ row: one }, { row: other }) =>
      Number(other?.outcome === 'won') - Number(one?.outcome === 'won') ||
      (other?.met ?? -1) - (one?.met ?? -1) ||
      diagnosisOf(other) - diagnosisOf(one) ||
      (one?.lostUserMs ?? 0) - (other?.lostUserMs ?? 0),
  );
}

export function attemptStatus(result: AttemptResult, desk: Pick<DeskOverview, 'attempt'>) {
  const { attempt, row, doubt, ending } = result;
  if (doubt !== null || row === null) return 'unverified';
  if (ending !== undefined) return ending;
  return row.outcome === 'running' && attempt < desk.attempt ? 'abandoned' : row.outcome;
}

/** Returns a desk as of its latest completed attempt, if it has one, so that starting again does not hide a result. */
export function withCompletedAttempt(desk: DeskOverview): DeskOverview {
  const completed = desk.attempts.findLast(({ row, doubt }) => doubt === null && row?.outcome === 'won');
  return completed === undefined
    ? desk
    : { ...desk, attempt: completed.attempt, row: completed.row, doubt: null };
}
