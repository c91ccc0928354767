import type { Seat } from '#classroom';
import { type Command, refused } from '#domain';
import { ms, ok, type Result } from '#kernel';
import type { Pacer } from '#session';
import type { Refused } from '../api/ask-server.ts';
import { enterClassSession } from '../game/enter-game.ts';
import type { Game } from '../game/game.ts';
import type { Services } from '../services/services.ts';
import { createStore, type Followed as Store } from '../store/external-store.ts';
import { Keyboard } from './keyboard.ts';
import { orderTo } from './new-order.ts';
import { liveSeat, type SeatLog } from './seat-runs.ts';
import type { AskAsTrainer } from './trainer-link.ts';

/** A desk that the instructor is watching. */
export interface Followed {
  readonly seat: Seat;
  readonly game: Game;
  readonly keyboard: Pick<Keyboard, 'lending' | 'lend'>;
  /** The error from the last request, or null if it succeeded. */
  readonly problem: Store<Refused | null>;
  stop(): void;
}

const LOOK_EVERY_MS = 500;

/** A pacer that never advances, because time is controlled by the watched desk. */
const still: Pacer = {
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
export async function followDesk(
  services: Services,
  ask: AskAsTrainer,
  classId: string,
  seatId: string,
): Promise<Result<Followed, Refused>> {
  const lived = await liveSeat(ask, seatId);
  if (!lived.ok) return lived;
  const { session, log } = lived.value;
  const problem = createStore<Refused | null>(null);
  const order = orderTo(ask, classId, seatId, problem.set);
  const keyboard = new Keyboard(order, log.state);
  const attempt = log.state?.attempt ?? 1;
  let seq = log.state?.seq ?? 0;
  const live = session.submit.bind(session);
  session.submit = (command: Command) => {
    const verdict = session.query(command);
    if (keyboard.lending.get() !== 'have')
      return refused('command.notAllowed', { actor: 'instructor', command: command.type });
    if (verdict.ok) void order({ do: command });
    return verdict;
  };
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isWanted = true;
  const look = async () => {
    const answer = await ask<SeatLog>('GET', `seats/${seatId}/log?attempt=${attempt}&seq=${seq}`);
    if (!isWanted) return;
    problem.set(answer.ok ? null : answer.error);
    if (!answer.ok && answer.error.code === 'noSeat') return;
    if (answer.ok && answer.value.state !== null) {
      const { state, entries } = answer.value;
      const { now } = session.frame().world;
      // If the trainee rewound or reloaded, the state shown here is no longer part of their run.
      const isNewSegment = state.simVersion !== (log.state ?? state).simVersion;
      if (state.attempt !== attempt || isNewSegment || Math.min(state.now, entries[0]?.at ?? now) < now)
        return location.reload();
      for (const entry of entries) {
        session.advanceTo(entry.at);
        live(entry.command, entry.actor);
        seq = entry.seq;
      }
      session.advanceTo(ms(state.now));
      keyboard.hear(state);
    }
    timer = setTimeout(() => void look(), LOOK_EVERY_MS);
  };
  timer = setTimeout(() => void look(), LOOK_EVERY_MS);
  const game = await enterClassSession(
    services,
    session,
    { hints: {}, joined: [] },
    {
      isOwn: false,
      home: { screen: 'trainer', classId, view: { seat: seatId } },
      keep: async () => {},
      makePacer: () => still,
    },
  );
  return ok({
    seat: log.seat,
    game,
    keyboard,
    problem,
    stop() {
      isWanted = false;
      clearTimeout(timer);
    },
  });
}
