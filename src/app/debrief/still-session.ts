import { refused, type World } from '#domain';
import type { Frame, Session } from '#session';

/** A read-only session that is frozen at one point in a run. */
export interface StillSession {
  readonly session: Session;
  /** Replaces the displayed world and notifies subscribers. */
  show(world: World): void;
}

/** Wraps a run so that views can display any of its past states. All commands are rejected. */
export function stillSession(run: Session, world: World): StillSession {
  let frame: Frame = { world, events: [], jump: true };
  const listeners = new Set<(frame: Frame) => void>();
  const session: Session = {
    level: run.level,
    seed: run.seed,
    base: run.base,
    frame: () => frame,
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    query: () => refused('run.ended'),
    submit: () => refused('run.ended'),
    advanceTo: () => {},
    nextEventAt: () => null,
    log: () => run.log(),
    deeds: () => run.deeds(),
    takeBack: () => {},
    takenBack: () => run.takenBack(),
    hash: () => run.hash(),
    worldAt: (at) => run.worldAt(at),
    report: () => run.report(),
    save: () => run.save(),
    fork: (at) => run.fork(at),
  };
  return {
    session,
    show(next) {
      if (next === frame.world) return;
      frame = { world: next, events: [], jump: true };
      for (const listener of [...listeners]) listener(frame);
    },
  };
}
