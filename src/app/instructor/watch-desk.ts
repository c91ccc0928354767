import type { Seat } from '#classroom';
import { type Command, rejectedVerdict } from '#domain';
import { ms, ok, type Result } from '#kernel';
import type { Pacer } from '#session';
import type { ApiError } from '../api/api-request.ts';
import { activateSessionWithContext } from '../game/active-game.ts';
import type { Game } from '../game/game.ts';
import type { AppServices } from '../services/services.ts';
import { createStore, type ReadableStore as Store } from '../store/external-store.ts';
import { DeskRemoteControl } from './desk-remote-control.ts';
import type { InstructorApi } from './instructor-api.ts';
import { createDeskCommandSender } from './instructor-commands.ts';
import { replaySeatAttempt, type SeatLog } from './seat-runs.ts';

/** A desk that the instructor is watching. */
export interface WatchedDesk {
  readonly seat: Seat;
  readonly game: Game;
  readonly keyboard: Pick<DeskRemoteControl, 'status' | 'setRequested'>;
  /** The error from the last request, or null if it succeeded. */
  readonly problem: Store<ApiError | null>;
  stop(): void;
}

const POLL_MS = 500;

/** A pacer that never advances, because time is controlled by the watched desk. */
const pausedPacer: Pacer = {
  pace: () => 'paused',
  setPace: () => {},
  setHidden: () => {},
  subscribe: () => () => {},
  setSlowsDown: () => {},
  onSlowedDown: () => () => {},
  stop: () => {},
};

/**
 * Replays a desk's log as it grows. If the instructor has control, their actions are sent to the desk as
 * commands and take effect here when they appear in its log.
 */
export async function watchDesk(
  services: AppServices,
  api: InstructorApi,
  classId: string,
  seatId: string,
): Promise<Result<WatchedDesk, ApiError>> {
  const replayed = await replaySeatAttempt(api, seatId);
  if (!replayed.ok) return replayed;
  const { session, log } = replayed.value;
  const problem = createStore<ApiError | null>(null);
  const sendCommand = createDeskCommandSender(api, classId, seatId, problem.set);
  const control = new DeskRemoteControl(sendCommand, log.state);
  const attempt = log.state?.attempt ?? 1;
  let seq = log.state?.seq ?? 0;
  const submitLocally = session.submit.bind(session);
  session.submit = (command: Command) => {
    const verdict = session.query(command);
    if (control.status.get() !== 'have')
      return rejectedVerdict('command.notAllowed', { actor: 'instructor', command: command.type });
    if (verdict.ok) void sendCommand({ do: command });
    return verdict;
  };
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isActive = true;
  const poll = async () => {
    const response = await api<SeatLog>('GET', `seats/${seatId}/log?attempt=${attempt}&seq=${seq}`);
    if (!isActive) return;
    problem.set(response.ok ? null : response.error);
    if (!response.ok && response.error.code === 'noSeat') return;
    if (response.ok && response.value.state !== null) {
      const { state, entries } = response.value;
      const { now } = session.frame().world;
      // If the trainee rewound or reloaded, the state shown here is no longer part of their run.
      const isNewSegment = state.simVersion !== (log.state ?? state).simVersion;
      if (state.attempt !== attempt || isNewSegment || Math.min(state.now, entries[0]?.at ?? now) < now)
        return location.reload();
      for (const entry of entries) {
        session.advanceTo(entry.at);
        submitLocally(entry.command, entry.actor);
        seq = entry.seq;
      }
      session.advanceTo(ms(state.now));
      control.update(state);
    }
    timer = setTimeout(() => void poll(), POLL_MS);
  };
  timer = setTimeout(() => void poll(), POLL_MS);
  const game = await activateSessionWithContext(
    services,
    session,
    { hints: {}, joined: [] },
    {
      isOwn: false,
      home: { screen: 'trainer', classId, view: { seat: seatId } },
      saveRun: async () => {},
      createPacer: () => pausedPacer,
    },
  );
  return ok({
    seat: log.seat,
    game,
    keyboard: control,
    problem,
    stop() {
      isActive = false;
      clearTimeout(timer);
    },
  });
}
