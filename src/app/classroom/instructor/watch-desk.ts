import type { DeskView, Seat } from '#classroom';
import type { Command } from '#domain';
import { ok, type Result } from '#kernel';
import type { Pacer } from '#session';
import { activateSessionWithContext } from '../../game/active-game.ts';
import type { Game } from '../../game/game.ts';
import { rejectObserver } from '../../game/wrap-session.ts';
import type { ApiError } from '../../platform/api/api-request.ts';
import type { AppServices } from '../../platform/services.ts';
import { createStore, type ReadableStore as Store } from '../../platform/store/external-store.ts';
import { DeskRemoteControl } from './desk-remote-control.ts';
import { followDesk } from './follow-desk.ts';
import type { InstructorApi } from './instructor-api.ts';
import { createDeskCommandSender } from './instructor-commands.ts';
import { replaySeatAttempt } from './seat-runs.ts';

/** A desk that the instructor is watching. */
export interface WatchedDesk {
  readonly seat: Seat;
  readonly game: Game;
  readonly keyboard: Pick<DeskRemoteControl, 'status' | 'setRequested'>;
  /** The screen that the trainee has open. Undefined if their browser does not report it. */
  readonly view: Store<DeskView | undefined>;
  /** The error from the last request, or null if it succeeded. */
  readonly problem: Store<ApiError | null>;
  stop(): void;
}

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
 * commands and take effect here when they appear in its log. `onDiverged` is called if the trainee undoes an
 * action or restarts.
 */
export async function watchDesk(
  services: AppServices,
  api: InstructorApi,
  classId: string,
  seatId: string,
  onDiverged: () => void,
): Promise<Result<WatchedDesk, ApiError>> {
  const replayed = await replaySeatAttempt(api, seatId);
  if (!replayed.ok) return replayed;
  const { session, log } = replayed.value;
  const problem = createStore<ApiError | null>(null);
  const sendCommand = createDeskCommandSender(api, classId, seatId, problem.set);
  const control = new DeskRemoteControl(
    sendCommand,
    () => api('POST', `seats/${seatId}/control`, {}),
    log.state,
  );
  const view = createStore(log.state?.view);
  const stopFollowing = followDesk(api, replayed.value, {
    onProblem: problem.set,
    onState: (state) => {
      control.update(state);
      if (JSON.stringify(state.view) !== JSON.stringify(view.get())) view.set(state.view);
    },
    onDiverged,
  });
  const stop = () => {
    stopFollowing();
    control.close();
  };
  const submit = (command: Command) => {
    const verdict = session.query(command);
    if (control.status.get() !== 'have') return rejectObserver(command);
    if (verdict.ok) void sendCommand({ do: command });
    return verdict;
  };
  const game = await activateSessionWithContext(
    services,
    { mode: 'watch', key: seatId },
    {
      session,
      submit,
      home: { screen: 'trainer', classId, view: { seat: seatId } },
      exit: { screen: 'trainer', classId, view: { seat: seatId, isPast: true } },
      createPacer: () => pausedPacer,
    },
  );
  return ok({ seat: log.seat, game, keyboard: control, view, problem, stop });
}
