import type { SeatResponse } from '#api';
import { getAttemptNumber, getRunSeed, type SavedDeskState } from '#classroom';
import { replayRun, resumeAnySave, withArchivedPar } from '#released';
import { createSession, fullLog, mergeAnswerKeys, type Session } from '#session';
import { INITIAL_DESK_STATE, type StoredSeat } from '../../platform/store/stored-seat.ts';

export interface RestoredRun {
  readonly session: Session;
  readonly memory: SavedDeskState;
  readonly run: StoredSeat['run'];
}

/** Begins an attempt with an empty log. Returns null if the server does not have the level. */
export async function startRun(
  { seat, level }: SeatResponse,
  memory: SavedDeskState,
): Promise<RestoredRun | null> {
  if (level === null) return null;
  const seed = getRunSeed(seat.seed, seat.settings, memory);
  const session = createSession({
    level: await withArchivedPar(level, seed, seat.settings.simVersion),
    seed,
  });
  return { session, memory, run: null };
}

/** Drops the local run if the instructor removed the seat and it was then created again with a new seed. */
const withoutRemovedRun = (stored: StoredSeat, response: SeatResponse | null): StoredSeat =>
  response === null || (stored.seat ?? response.seat).seed === response.seat.seed
    ? stored
    : { version: 1, token: stored.token, seat: stored.seat, ...INITIAL_DESK_STATE, run: null };

/**
 * Restores the local run, or the server's copy if it is further along because the trainee used another
 * browser.
 */
export async function restoreLatestRun(
  seat: StoredSeat,
  response: SeatResponse | null,
): Promise<RestoredRun | null> {
  const stored = withoutRemovedRun(seat, response);
  const opened =
    stored.run === null ? null : await resumeAnySave(stored.run.save, () => response?.level ?? null);
  const local = opened?.ok === true ? opened.value : null;
  if (response === null) return local === null ? null : { session: local, memory: stored, run: stored.run };
  const { kept, entries, round, seedRound, hasSeenAnswer } = response;
  const seenAnswers = mergeAnswerKeys(seat.seenAnswers, response.seenAnswers);
  const own = {
    ...stored,
    seenAnswers,
    ...(seedRound === stored.seedRound && hasSeenAnswer && { hasSeenAnswer }),
  };
  // The trainee restarted in this browser, so the server's run is out of date.
  if (local === null && stored.restarts >= kept.attempt) return startRun(response, own);
  const attempt = local === null ? 0 : getAttemptNumber(stored, local);
  const isBehind =
    kept.attempt > attempt ||
    (kept.attempt === attempt && entries.length > (local === null ? 0 : fullLog(local).length));
  if (local !== null && !isBehind) return { session: local, memory: own, run: stored.run };
  const memory = {
    ...(local === null ? INITIAL_DESK_STATE : stored),
    round,
    seedRound,
    hasSeenAnswer,
    seenAnswers,
  };
  if (response.level === null) return null;
  const seed = getRunSeed(response.seat.seed, response.seat.settings, response);
  const level = await withArchivedPar(response.level, seed, response.seat.settings.simVersion);
  const replayed = await replayRun(level, seed, { ...response, hash: null });
  // A run that cannot be replayed stays on the server, flagged, and the trainee starts the next attempt.
  return replayed.ok
    ? { session: replayed.value, memory: { ...memory, restarts: kept.attempt - 1 }, run: null }
    : startRun(response, { ...memory, restarts: kept.attempt });
}
