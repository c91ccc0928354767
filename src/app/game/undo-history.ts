import type { Command } from '#domain';
import type { CommandLogEntry } from '#kernel';
import type { Session } from '#session';

/** The trainee's undoable actions. Commands that come from one button press count as one action. */
export interface UndoHistory {
  /**
   * Returns the first command of the latest action. Returns null if there is none, the level is a test, or
   * the run has ended.
   */
  lastAction(): CommandLogEntry<Command> | null;
  /** Rewinds the run to just before the latest action. */
  undo(): void;
  /** Returns the sequence numbers of commands that are grouped with their predecessor. Saved with the run. */
  groupedCommandSeqs(): readonly number[];
  stop(): void;
}

/** Tracks a session's undoable actions. `joined` restores the command grouping of a saved run. */
export function createUndoHistory(session: Session, joined: readonly number[]): UndoHistory {
  const groupedSeqs = new Set(joined);
  let last = session.deeds().at(-1)?.seq ?? 0;
  let isSamePress = false;
  const stop = session.subscribe(() => {
    const seq = session.deeds().at(-1)?.seq ?? 0;
    if (seq > last) {
      if (isSamePress) groupedSeqs.add(seq);
      isSamePress = true;
      queueMicrotask(() => {
        isSamePress = false;
      });
    }
    last = seq;
  });
  const lastAction = () => {
    if (session.level.isTest === true || session.frame().world.goal.outcome !== 'running') return null;
    return session.deeds().findLast(({ seq }) => !groupedSeqs.has(seq)) ?? null;
  };
  return {
    lastAction,
    undo() {
      const action = lastAction();
      if (action === null) return;
      for (const seq of groupedSeqs) if (seq >= action.seq) groupedSeqs.delete(seq);
      session.takeBack(action.seq);
    },
    groupedCommandSeqs: () => [...groupedSeqs],
    stop,
  };
}
