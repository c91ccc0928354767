import { type DeskOverview, type LogEntry, levelKeyOf, type Seat } from '#classroom';
import type { CauseLine } from '#domain';
import { err, ok, type Result } from '#kernel';
import type { CompiledLevel } from '#levels';
import { replayRun } from '#released';
import { createSession, type RecordedRun, type Session } from '#session';
import type { Refused } from '../api/ask-server.ts';
import { type Outage, outagesOf } from '../debrief/timeline-model.ts';
import type { KeyboardState } from './keyboard.ts';
import type { AskAsTrainer } from './trainer-link.ts';

/** The server's copy of a desk's log. */
export interface SeatLog {
  readonly seat: Seat;
  readonly state:
    | (KeyboardState &
        Pick<DeskOverview, 'attempt'> &
        Omit<RecordedRun, 'entries'> & { readonly seq: number })
    | null;
  readonly entries: readonly LogEntry[];
}

/** The summary of a run that the class debrief shows. */
export interface SeatRun {
  readonly id: string;
  readonly name: string;
  readonly endMs: number;
  readonly lostUserMs: number;
  readonly outages: readonly Outage[];
  readonly causes: readonly CauseLine[];
}

const levels = new Map<string, Promise<CompiledLevel | null>>();

/** Fetches a class's level from the server and caches it. */
export function classLevel(ask: AskAsTrainer, hash: string): Promise<CompiledLevel | null> {
  const known =
    levels.get(hash) ??
    ask<CompiledLevel>('GET', `levels/${hash}`).then((answer) => {
      if (answer.ok) return answer.value;
      levels.delete(hash);
      return null;
    });
  levels.set(hash, known);
  return known;
}

/** Replays one of a trainee's attempts, by default the current one. */
export async function liveSeat(
  ask: AskAsTrainer,
  seatId: string,
  attempt?: number,
): Promise<Result<{ readonly session: Session; readonly log: SeatLog }, Refused>> {
  const answer = await ask<SeatLog>(
    'GET',
    `seats/${seatId}/${attempt === undefined ? 'log' : `attempts/${attempt}`}`,
  );
  if (!answer.ok) return answer;
  const { seat, state, entries } = answer.value;
  const level = await classLevel(ask, levelKeyOf(seat.settings));
  if (level === null) return err({ code: 'noServer', detail: '' });
  const { seed } = seat;
  // The hash is not checked, so that the instructor can also inspect a run that failed verification.
  const replayed =
    state === null
      ? ok(createSession({ level, seed }))
      : await replayRun(level, seed, { ...state, entries, hash: null });
  return replayed.ok
    ? ok({ session: replayed.value, log: answer.value })
    : err({ code: 'notReplayable', detail: '' });
}

/** Replays a trainee's current attempt and summarizes it. Returns null if it cannot be loaded. */
export async function readSeatRun(ask: AskAsTrainer, seatId: string): Promise<SeatRun | null> {
  const lived = await liveSeat(ask, seatId);
  if (!lived.ok) return null;
  const { session, log } = lived.value;
  const { world } = session.frame();
  const { lostUserMs, causes } = session.report();
  return { id: seatId, name: log.seat.name, endMs: world.now, lostUserMs, causes, outages: outagesOf(world) };
}
