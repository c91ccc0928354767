import { deskRoutes, type SeatLog } from '#api';
import { ms } from '#kernel';
import type { Session } from '#session';
import type { ApiError } from '../../../platform/api/api-request.ts';
import type { InstructorApi } from '../data/instructor-api.ts';

const POLL_MS = 500;

export interface DeskListener {
  /** Called after each request, with null if it succeeded. */
  readonly onProblem: (problem: ApiError | null) => void;
  readonly onState?: (state: NonNullable<SeatLog['state']>) => void;
  /** Called if the trainee rewound or restarted, so that the session is no longer part of their run. */
  readonly onDiverged: () => void;
}

/** Applies a desk's new log entries to its replayed session. Returns a function that stops following. */
export function followDesk(
  api: InstructorApi,
  { session, log }: { readonly session: Session; readonly log: SeatLog },
  listener: DeskListener,
): () => void {
  const attempt = log.state?.attempt ?? 1;
  let seq = log.state?.seq ?? 0;
  let isActive = true;
  const poll = async () => {
    const response = await api(deskRoutes.getLog({ id: log.seat.id, query: { attempt, seq } }));
    if (!isActive) return;
    listener.onProblem(response.ok ? null : response.error);
    if (!response.ok && response.error.code === 'noSeat') return;
    if (response.ok && response.value.state !== null) {
      const { state, entries } = response.value;
      const { now } = session.frame().world;
      const isNewSegment = state.simVersion !== (log.state ?? state).simVersion;
      if (state.attempt !== attempt || isNewSegment || Math.min(state.now, entries[0]?.at ?? now) < now)
        return listener.onDiverged();
      for (const entry of entries) {
        session.advanceTo(entry.at);
        session.submit(entry.command, entry.actor);
        seq = entry.seq;
      }
      session.advanceTo(ms(state.now));
      listener.onState?.(state);
    }
    timer = setTimeout(() => void poll(), POLL_MS);
  };
  let timer = setTimeout(() => void poll(), POLL_MS);
  return () => {
    isActive = false;
    clearTimeout(timer);
  };
}
