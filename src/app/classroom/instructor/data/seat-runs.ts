import { type ApiCall, deskRoutes, labRoutes, type SeatLog } from '#api';
import { type DeskOverview, getLevelStorageKey, hasOwnDesigns, withCompletedAttempt } from '#classroom';
import { err, ok, type Result } from '#kernel';
import type { CompiledLevel } from '#levels';
import { replayRun, withArchivedPar } from '#released';
import { createSession, type Session } from '#session';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { listOutages, type Outage } from '../../../play/debrief/timeline-model.ts';
import { getRunHighlights, type RunHighlights } from '../debrief/run-highlights.ts';
import type { InstructorApi } from './instructor-api.ts';

/** The summary of a run that the class debrief shows. */
export interface SeatRunSummary extends RunHighlights {
  readonly id: string;
  readonly attempt: number;
  readonly name: string;
  readonly endMs: number;
  readonly lostUserMs: number;
  readonly outages: readonly Outage[];
}

async function fetchLevel(
  api: InstructorApi,
  call: ApiCall<CompiledLevel | null>,
): Promise<Result<CompiledLevel, ApiError>> {
  const response = await api(call);
  if (!response.ok) return response;
  return response.value === null ? err({ code: 'badResponse', detail: '' }) : ok(response.value);
}

const levels = new Map<string, Promise<Result<CompiledLevel, ApiError>>>();

/** Fetches a class's level from the server and caches it. */
export function fetchClassLevel(api: InstructorApi, hash: string): Promise<Result<CompiledLevel, ApiError>> {
  const known =
    levels.get(hash) ??
    fetchLevel(api, labRoutes.getLevel({ hash })).then((level) => {
      if (!level.ok) levels.delete(hash);
      return level;
    });
  levels.set(hash, known);
  return known;
}

/** Replays one of a trainee's attempts, by default the current one. */
export async function replaySeatAttempt(
  api: InstructorApi,
  seatId: string,
  attempt?: number,
): Promise<Result<{ readonly session: Session; readonly log: SeatLog }, ApiError>> {
  const response = await api(
    attempt === undefined
      ? deskRoutes.getLog({ id: seatId })
      : deskRoutes.getAttempt({ id: seatId, attempt }),
  );
  if (!response.ok) return response;
  const { seat, state, entries } = response.value;
  const fetched = hasOwnDesigns(seat.settings)
    ? await fetchLevel(api, deskRoutes.getLevel({ id: seatId }))
    : await fetchClassLevel(api, getLevelStorageKey(seat.settings));
  if (!fetched.ok) return fetched;
  const { seed } = seat;
  const level = await withArchivedPar(fetched.value, seed, seat.settings.simVersion);
  // The hash is not checked, so that the instructor can also inspect a run that failed verification.
  const replayed =
    state === null
      ? ok(createSession({ level, seed }))
      : await replayRun(level, seed, { ...state, entries, hash: null });
  return replayed.ok
    ? ok({ session: replayed.value, log: response.value })
    : err({ code: 'notReplayable', detail: '' });
}

/** Replays one of a trainee's attempts and summarizes it. */
export async function loadSeatRunSummary(
  api: InstructorApi,
  seatId: string,
  attempt: number,
): Promise<Result<SeatRunSummary, ApiError>> {
  const replayed = await replaySeatAttempt(api, seatId, attempt);
  if (!replayed.ok) return replayed;
  const { session, log } = replayed.value;
  const { world } = session.frame();
  const { lostUserMs } = session.report();
  return ok({
    id: seatId,
    attempt,
    name: log.seat.name,
    endMs: world.now,
    lostUserMs,
    outages: listOutages(world),
    ...getRunHighlights(session),
  });
}

/** Lists the desks that have a verified run, each as of the attempt that the class debrief shows. */
export const listDebriefedDesks = (desks: readonly DeskOverview[]): readonly DeskOverview[] =>
  desks.map(withCompletedAttempt).filter(({ row, doubt }) => row !== null && doubt === null);
