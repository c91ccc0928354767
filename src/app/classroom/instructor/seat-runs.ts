import { z } from 'zod/mini';
import {
  type DeskOverview,
  type DeskView,
  deskViewSchema,
  getLevelStorageKey,
  hasOwnDesigns,
  type LogEntry,
  logEntrySchema,
  type Seat,
  withCompletedAttempt,
} from '#classroom';
import type { DowntimeCauseRow } from '#domain';
import { err, ok, type Result } from '#kernel';
import type { CompiledLevel } from '#levels';
import { replayRun } from '#released';
import { createSession, type RecordedRun, type Session } from '#session';
import type { ApiError } from '../../platform/api/api-request.ts';
import { validateResponse } from '../../platform/api/use-api-query.ts';
import { listOutages, type Outage } from '../../play/debrief/timeline-model.ts';
import { USER_MS_PER_MINUTE } from '../../shell/user-minutes.ts';
import type { ReportedRemoteControlState } from './desk-remote-control.ts';
import type { InstructorApi } from './instructor-api.ts';
import { getRunHighlights, type RunHighlights } from './run-highlights.ts';

/** The server's copy of a desk's log. */
export interface SeatLog extends Pick<DeskOverview, 'members'> {
  readonly seat: Seat;
  readonly state:
    | (ReportedRemoteControlState &
        Pick<DeskOverview, 'attempt'> &
        Omit<RecordedRun, 'entries'> & { readonly seq: number; readonly view?: DeskView })
    | null;
  readonly entries: readonly LogEntry[];
}

/** The summary of a run that the class debrief shows. */
export interface SeatRunSummary extends RunHighlights {
  readonly id: string;
  readonly attempt: number;
  readonly name: string;
  readonly endMs: number;
  readonly lostUserMs: number;
  readonly outages: readonly Outage[];
  readonly causes: readonly DowntimeCauseRow[];
}

const seatLogShape = z.object({
  seat: z.object({ id: z.string(), name: z.string(), seed: z.number(), settings: z.object({}) }),
  state: z.nullable(
    z.object({ attempt: z.number(), seq: z.number(), now: z.number(), view: z.optional(deskViewSchema) }),
  ),
  entries: z.array(logEntrySchema),
});
const seatLogSchema = z.custom<SeatLog>((value) => seatLogShape.safeParse(value).success);
const levelShape = z.object({ id: z.string(), hash: z.string(), objectives: z.array(z.unknown()) });
const levelSchema = z.custom<CompiledLevel>((value) => levelShape.safeParse(value).success);

/** Fetches a desk's log. `page` is the part of the route that follows the seat ID. */
export async function fetchSeatLog(
  api: InstructorApi,
  seatId: string,
  page: string,
): Promise<Result<SeatLog, ApiError>> {
  return validateResponse(await api('GET', `seats/${seatId}/${page}`), seatLogSchema);
}

const levels = new Map<string, Promise<Result<CompiledLevel, ApiError>>>();

/** Fetches a class's level from the server and caches it. */
export function fetchClassLevel(api: InstructorApi, hash: string): Promise<Result<CompiledLevel, ApiError>> {
  const known =
    levels.get(hash) ??
    api('GET', `levels/${hash}`).then((response) => {
      const level = validateResponse(response, levelSchema);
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
  const response = await fetchSeatLog(api, seatId, attempt === undefined ? 'log' : `attempts/${attempt}`);
  if (!response.ok) return response;
  const { seat, state, entries } = response.value;
  const fetched = hasOwnDesigns(seat.settings)
    ? validateResponse(await api('GET', `seats/${seatId}/level`), levelSchema)
    : await fetchClassLevel(api, getLevelStorageKey(seat.settings));
  if (!fetched.ok) return fetched;
  const level = fetched.value;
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
  const { lostUserMs, causes } = session.report();
  return ok({
    id: seatId,
    attempt,
    name: log.seat.name,
    endMs: world.now,
    lostUserMs,
    causes,
    outages: listOutages(world),
    ...getRunHighlights(session),
  });
}

/** Lists the desks that have a verified run, each as of the attempt that the class debrief shows. */
export const listDebriefedDesks = (desks: readonly DeskOverview[]): readonly DeskOverview[] =>
  desks.map(withCompletedAttempt).filter(({ row, doubt }) => row !== null && doubt === null);

/** Adds up the downtime by cause, largest first, and omits the causes of less than a user-minute. */
export function sumDowntimeCauses(runs: readonly SeatRunSummary[]) {
  const sums = new Map<DowntimeCauseRow['kind'], number>();
  for (const { causes } of runs)
    for (const { kind, userMs } of causes) sums.set(kind, (sums.get(kind) ?? 0) + userMs);
  return [...sums].filter(([, userMs]) => userMs >= USER_MS_PER_MINUTE).toSorted(([, a], [, b]) => b - a);
}
