import { type DeskOverview, getLevelStorageKey, type LogEntry, type Seat } from '#classroom';
import type { DowntimeCauseRow } from '#domain';
import { err, ok, type Result } from '#kernel';
import type { CompiledLevel } from '#levels';
import { replayRun } from '#released';
import { createSession, type RecordedRun, type Session } from '#session';
import type { ApiError } from '../api/api-request.ts';
import { listOutages, type Outage } from '../debrief/timeline-model.ts';
import type { ReportedRemoteControlState } from './desk-remote-control.ts';
import type { InstructorApi } from './instructor-api.ts';

/** The server's copy of a desk's log. */
export interface SeatLog {
  readonly seat: Seat;
  readonly state:
    | (ReportedRemoteControlState &
        Pick<DeskOverview, 'attempt'> &
        Omit<RecordedRun, 'entries'> & { readonly seq: number })
    | null;
  readonly entries: readonly LogEntry[];
}

/** The summary of a run that the class debrief shows. */
export interface SeatRunSummary {
  readonly id: string;
  readonly name: string;
  readonly endMs: number;
  readonly lostUserMs: number;
  readonly outages: readonly Outage[];
  readonly causes: readonly DowntimeCauseRow[];
}

const levels = new Map<string, Promise<CompiledLevel | null>>();

/** Fetches a class's level from the server and caches it. */
export function fetchClassLevel(api: InstructorApi, hash: string): Promise<CompiledLevel | null> {
  const known =
    levels.get(hash) ??
    api<CompiledLevel>('GET', `levels/${hash}`).then((response) => {
      if (response.ok) return response.value;
      levels.delete(hash);
      return null;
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
  const response = await api<SeatLog>(
    'GET',
    `seats/${seatId}/${attempt === undefined ? 'log' : `attempts/${attempt}`}`,
  );
  if (!response.ok) return response;
  const { seat, state, entries } = response.value;
  const level = await fetchClassLevel(api, getLevelStorageKey(seat.settings));
  if (level === null) return err({ code: 'noServer', detail: '' });
  const { seed } = seat;
  // The hash is not checked, so that the instructor can also inspect a run that failed verification.
  const replayed =
    state === null
      ? ok(createSession({ level, seed }))
      : await replayRun(level, seed, { ...state, entries, hash: null });
  return replayed.ok
    ? ok({ session: replayed.value, log: response.value })
    : err({ code: 'notReplayable', detail: '' });
}

/** Replays a trainee's current attempt and summarizes it. Returns null if it cannot be loaded. */
export async function loadSeatRunSummary(api: InstructorApi, seatId: string): Promise<SeatRunSummary | null> {
  const replayed = await replaySeatAttempt(api, seatId);
  if (!replayed.ok) return null;
  const { session, log } = replayed.value;
  const { world } = session.frame();
  const { lostUserMs, causes } = session.report();
  return {
    id: seatId,
    name: log.seat.name,
    endMs: world.now,
    lostUserMs,
    causes,
    outages: listOutages(world),
  };
}
