import type { Command } from '#domain';
import { isIncidentCommand } from '#domain/selectors';
import type { CommandLogEntry } from '#kernel';
import { allowsUndo, getScriptWaits, isPermanentCommand, type Session } from '#session';

/** The trainee's undoable actions. Commands that come from one button press count as one action. */
export interface UndoHistory {
  /**
   * Returns the first command of the latest action. Returns null if there is none, the level is a test, or
   * the run has ended or is played in real time.
   */
  lastAction(): CommandLogEntry<Command> | null;
  /** Rewinds the run to just before the latest action. */
  undo(): void;
  /** Returns the sequence numbers of commands that are grouped with their predecessor. Saved with the run. */
  groupedCommandSeqs(): readonly number[];
  stop(): void;
}

type ListActions = (session: Session) => readonly CommandLogEntry<Command>[];

/** Pinning evidence, sending a status update and testing a design change nothing that needs to be undone. */
const listTraineeActions: ListActions = (session) =>
  session
    .deeds()
    .filter(
      ({ command: { type } }) =>
        !isIncidentCommand(type) && type !== 'testDesign' && type !== 'markBestAttempt',
    );

const listAttempts = (session: Session) => session.frame().world.goal.challenge?.attempts ?? [];

/** Undoes log entry `seq` and all later entries, but keeps the designs that were tested since then. */
function takeBackKeepingAttempts(session: Session, seq: number): void {
  const attempts = listAttempts(session);
  session.takeBack(seq);
  const newest = Math.max(0, ...listAttempts(session).map(({ number }) => number));
  for (const { design, number } of attempts.toSorted((a, b) => a.number - b.number))
    if (number > newest) session.submit({ type: 'testDesign', design });
}

/** In the sandbox, the user also acts as the instructor, who injects and repairs faults. */
export const listSandboxActions: ListActions = (session) => {
  const accepted = new Set(session.deeds().map(({ seq }) => seq));
  return session.log().filter(({ actor, seq }) => actor === 'instructor' || accepted.has(seq));
};

/** Tracks a session's undoable actions. `joined` restores the command grouping of a saved run. */
export function createUndoHistory(
  session: Session,
  joined: readonly number[],
  listActions: ListActions = listTraineeActions,
): UndoHistory {
  const groupedSeqs = new Set(joined);
  let last = listActions(session).at(-1)?.seq ?? 0;
  let isSamePress = false;
  const stop = session.subscribe(() => {
    const seq = listActions(session).at(-1)?.seq ?? 0;
    if (seq > last) {
      if (isSamePress) groupedSeqs.add(seq);
      isSamePress = true;
      queueMicrotask(() => {
        isSamePress = false;
      });
    }
    if (seq < last) for (const grouped of groupedSeqs) if (grouped > seq) groupedSeqs.delete(grouped);
    last = seq;
  });
  getScriptWaits(session).onContinued = (seqs) => {
    for (const seq of seqs) groupedSeqs.add(seq);
  };
  const lastAction = () => {
    const { world } = session.frame();
    if (session.level.isTest === true || !allowsUndo(world)) return null;
    const action = listActions(session).findLast(({ seq }) => !groupedSeqs.has(seq)) ?? null;
    return action !== null && isPermanentCommand(action.command) ? null : action;
  };
  return {
    lastAction,
    undo() {
      const action = lastAction();
      if (action !== null) takeBackKeepingAttempts(session, action.seq);
    },
    groupedCommandSeqs: () => [...groupedSeqs],
    stop,
  };
}
