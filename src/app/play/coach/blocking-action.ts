import type { Command, CommandResult } from '#domain';
import type { CommandLogEntry } from '#kernel';
import { allowsUndo, type Session } from '#session';
import { getNextSolutionStep } from './next-step.ts';

/** Each earlier state has to be replayed, so the search is limited to the latest commands. */
const MAX_COMMANDS = 12;

export interface BlockedStep {
  /** Why the solution's next command is rejected now. */
  readonly rejection: Extract<CommandResult, { ok: false }>;
  /** The latest action before which the solution could still be followed. Null if it was not found. */
  readonly action: CommandLogEntry<Command> | null;
}

/** Returns the reason why the steps of the solution no longer work, or null if they do. */
export function findBlockedStep(session: Session): BlockedStep | null {
  const step = getNextSolutionStep(session);
  if (step.kind !== 'offPath' || step.rejection === undefined) return null;
  const candidates = allowsUndo(session.frame().world) ? session.deeds().slice(-MAX_COMMANDS) : [];
  const action = candidates.findLast(({ at, seq }) => {
    const before = session.fork(at);
    before.takeBack(seq);
    return getNextSolutionStep(before).kind === 'give';
  });
  return { rejection: step.rejection, action: action ?? null };
}
