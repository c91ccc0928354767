import type { Command } from '#domain';
import type { Envelope } from '#kernel';
import type { Session } from '#session';

/** The trainee's undoable actions. Commands that come from one button press count as one action. */
export interface Deeds {
  /**
   * Returns the first command of the latest action. Returns null if there is none, the level is a test, or
   * the run has ended.
   */
  newest(): Envelope<Command> | null;
  /** Rewinds the run to just before the latest action. */
  takeBack(): void;
  /** Returns the sequence numbers of commands that are grouped with their predecessor. Saved with the run. */
  joined(): readonly number[];
  stop(): void;
}

/** Tracks a session's undoable actions. `joined` restores the command grouping of a saved run. */
export function watchDeeds(session: Session, joined: readonly number[]): Deeds {
  const followers = new Set(joined);
  let last = session.deeds().at(-1)?.seq ?? 0;
  let isSamePress = false;
  const stop = session.subscribe(() => {
    const seq = session.deeds().at(-1)?.seq ?? 0;
    if (seq > last) {
      if (isSamePress) followers.add(seq);
      isSamePress = true;
      queueMicrotask(() => {
        isSamePress = false;
      });
    }
    last = seq;
  });
  const newest = () => {
    if (session.level.isTest === true || session.frame().world.goal.outcome !== 'running') return null;
    return session.deeds().findLast(({ seq }) => !followers.has(seq)) ?? null;
  };
  return {
    newest,
    takeBack() {
      const deed = newest();
      if (deed === null) return;
      for (const seq of followers) if (seq >= deed.seq) followers.delete(seq);
      session.takeBack(deed.seq);
    },
    joined: () => [...followers],
    stop,
  };
}
