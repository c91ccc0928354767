import { deskRoutes } from '#api';
import type { DeskView, Seat } from '#classroom';
import type { Command } from '#domain';
import { err, ok } from '#kernel';
import type { Game } from '../../../game/game.ts';
import { pausedPacer } from '../../../game/paused-pacer.ts';
import type { RunControls, RunRequest } from '../../../game/run-request.ts';
import { rejectObserver } from '../../../game/wrap-session.ts';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { createStore, type ReadableStore } from '../../../platform/store/external-store.ts';
import type { InstructorApi } from '../data/instructor-api.ts';
import { createDeskCommandSender } from '../data/instructor-commands.ts';
import { replaySeatAttempt } from '../data/seat-runs.ts';
import { DeskRemoteControl } from './desk-remote-control.ts';
import { followDesk } from './follow-desk.ts';

/** A desk that the instructor is watching. */
export interface WatchedDesk {
  readonly seat: Seat;
  readonly keyboard: Pick<DeskRemoteControl, 'status' | 'setRequested'>;
  /** The screen that the trainee has open. Undefined if their browser does not report it. */
  readonly view: ReadableStore<DeskView | undefined>;
  /** The error from the last request, or null if it succeeded. */
  readonly problem: ReadableStore<ApiError | null>;
}

interface Unavailable {
  readonly kind: 'unavailable';
  readonly problem: ApiError;
}

/**
 * Replays a desk's log as it grows. If the instructor has control, their actions are sent to the desk as
 * commands and take effect here when they appear in its log. The desk is replayed again if the trainee undoes
 * an action or restarts.
 */
export function createWatchRequest(
  api: InstructorApi,
  classId: string,
  seatId: string,
): RunRequest<Unavailable, WatchedDesk> {
  return {
    mode: 'watch',
    key: seatId,
    async restore() {
      const replayed = await replaySeatAttempt(api, seatId);
      if (!replayed.ok) return err({ kind: 'unavailable', problem: replayed.error } as const);
      const { session, log } = replayed.value;
      const problem = createStore<ApiError | null>(null);
      const view = createStore(log.state?.view);
      const sendCommand = createDeskCommandSender(api, classId, seatId, problem.set);
      const renewLease = () => api(deskRoutes.renewControl({ id: seatId }));
      const control = new DeskRemoteControl(sendCommand, renewLease, log.state);
      return ok({
        session,
        seat: log.seat,
        keyboard: control,
        view,
        problem,
        exit: { screen: 'trainer', classId, view: { seat: seatId, isPast: true } } as const,
        createPacer: () => pausedPacer,
        submit(command: Command) {
          if (control.status.get() !== 'have') return rejectObserver();
          const result = session.query(command);
          if (result.ok) void sendCommand({ do: command });
          return result;
        },
        connect(_game: Game, { reopen }: RunControls<Unavailable>) {
          control.start();
          const stopFollowing = followDesk(api, replayed.value, {
            onProblem: problem.set,
            onState: (state) => {
              control.update(state);
              if (JSON.stringify(state.view) !== JSON.stringify(view.get())) view.set(state.view);
            },
            onDiverged: reopen,
          });
          return () => {
            stopFollowing();
            control.close();
          };
        },
      });
    },
  };
}
