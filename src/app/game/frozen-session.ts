import { rejectedResult, type World } from '#domain';
import type { Frame, Session } from '#session';
import { wrapSession } from './wrap-session.ts';

/** A read-only session that is frozen at one point in a run. */
export interface FrozenSession {
  readonly session: Session;
  /** Replaces the displayed world and notifies subscribers. Views animate the change unless it is a jump. */
  show(world: World, isJump?: boolean): void;
}

/** Wraps a run so that views can display any of its past states. All commands are rejected. */
export function createFrozenSession(run: Session, world: World): FrozenSession {
  let frame: Frame = { world, events: [], jump: true };
  const listeners = new Set<(frame: Frame) => void>();
  const session = wrapSession(run, {
    frame: () => frame,
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    query: () => rejectedResult('run.ended'),
    submit: () => rejectedResult('run.ended'),
    advanceTo: () => {},
    nextEventAt: () => null,
    takeBack: () => {},
    rewindTo: () => {},
  });
  return {
    session,
    show(next, isJump = true) {
      if (next === frame.world) return;
      frame = { world: next, events: [], jump: isJump };
      for (const listener of [...listeners]) listener(frame);
    },
  };
}
