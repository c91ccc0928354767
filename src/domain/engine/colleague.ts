import type { QueuedEvent } from '#kernel';
import type { FaultId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';
import { isEnding } from '../run/closing.ts';
import { markCausesOccurred } from '../run/incident/incident-state.ts';
import { type Command, getCommandSpec } from './command-specs.ts';
import { validateCommand } from './validate-command.ts';

/** A queued event that runs a colleague's scripted command. */
interface ColleagueActionEvent extends QueuedEvent {
  readonly id: FaultId;
  readonly command: Command;
}

/** Runs a colleague's command with the usual validation. A rejected command is ignored. */
export function runColleagueAction(tx: Tx, event: QueuedEvent): void {
  const { id, command } = event as ColleagueActionEvent;
  if (isEnding(tx.world) || !validateCommand(tx.world, command).ok) return;
  tx.emit('colleague.acted', id, { fault: id, command: command.type }, 'debug');
  markCausesOccurred(tx, id, null);
  getCommandSpec(command.type).execute(tx, command as never);
}
