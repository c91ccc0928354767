// What the game keeps and shows for a run on the trainee's own, besides its log. See ADR 0050.
import { countAllAffectedUsers } from '#domain/selectors';
import { isRecord } from '#kernel';
import {
  areStepsHidden,
  type ObjectiveTracker,
  type ObjectiveView,
  type Pacer,
  type Session,
} from '#session';
import { type LevelProgress, parseOwnResult } from '../platform/progress/progress.ts';
import type { ReadableStore } from '../platform/store/external-store.ts';
import type { Effort } from '../platform/store/runs.ts';
import type { ModeId } from './modes.ts';

interface OpenRun {
  readonly mode: ModeId;
  readonly session: Session;
  readonly director: ObjectiveTracker;
}

/** Returns a stored effort, or null if there is no valid one. */
export function parseEffort(value: unknown): Effort | null {
  if (!isRecord(value) || !Number.isSafeInteger(value['seconds'])) return null;
  const { seconds, ownBest, guidedUserMs } = value;
  return {
    seconds: Number(seconds),
    ownBest: parseOwnResult(ownBest),
    guidedUserMs: typeof guidedUserMs === 'number' ? guidedUserMs : null,
  };
}

export const createEffort = ({ ownBest, bestLostUserMs }: LevelProgress): Effort => ({
  seconds: 0,
  ownBest: ownBest ?? null,
  guidedUserMs: bestLostUserMs,
});

/** An instructor who watches a desk sees every step. */
export const hidesSteps = ({ mode, session }: OpenRun): boolean =>
  mode !== 'watch' && areStepsHidden(session.frame().world);

export const listShownObjectives = (game: OpenRun): readonly ObjectiveView[] =>
  game.director.objectives().filter(({ state }) => state === 'met' || !hidesSteps(game));

/** Records the first time that the trainee stops a running clock while users are affected. Returns a function that stops. */
export function recordPause(session: Session, pacer: Pacer, isLed: ReadableStore<boolean>): () => void {
  const command = { type: 'useAid', aid: 'pause' } as const;
  const isStopped = () => pacer.pace() === 'paused' && countAllAffectedUsers(session.frame().world) > 0;
  // The clock of a run that has just been opened is waiting for its screen.
  let hasRun = false;
  const check = () =>
    // The pacer reacts to the same frame, and a listener must not issue a command.
    queueMicrotask(() => {
      hasRun ||= pacer.pace() !== 'paused' || pacer.status().reason === 'idle';
      if (hasRun && isStopped() && !isLed.get() && session.query(command).ok) session.submit(command);
    });
  const stops = [pacer.subscribe(check), session.subscribe(check)];
  return () => {
    for (const stop of stops) stop();
  };
}
