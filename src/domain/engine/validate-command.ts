import { type CommandResult, rejectedResult } from '../core/reasons.ts';
import type { World } from '../core/world.ts';
import { type Command, getCommandSpec } from './command-specs.ts';

/** Validates a command without executing it. Returns its warnings, or the reason it would be rejected. */
export function validateCommand(world: World, command: Command): CommandResult {
  if (world.goal.outcome !== 'running') return rejectedResult('run.ended');
  const { writesDatabase = false, query } = getCommandSpec(command.type);
  if (writesDatabase && world.cluster?.quorumLog.diskFull === true)
    return rejectedResult('quorum.databaseFull');
  return query(world, command as never);
}
