import { getGenerationRules, isAvailableIn } from '../core/generation.ts';
import { ERROR_SUCCESS } from '../core/protocol.ts';
import { type CommandResult, rejectedResult } from '../core/reasons.ts';
import type { World } from '../core/world.ts';
import { type Command, getCommandSpec } from './command-specs.ts';

/** Validates a command without executing it. Returns its warnings, or the reason it would be rejected. */
export function validateCommand(world: World, command: Command): CommandResult {
  if (world.goal.outcome !== 'running') return rejectedResult('run.ended');
  const spec = getCommandSpec(command.type);
  if (!isAvailableIn(world, spec))
    return rejectedResult('command.otherGeneration', { product: getGenerationRules(world).productName });
  if (spec.writesDatabase === true && world.cluster?.quorumLog.diskFull === true)
    return rejectedResult('quorum.databaseFull');
  const result = spec.query(world, command as never);
  if (result.ok || result.errorCode !== undefined) return result;
  const declared = spec.errorCodes?.[result.reason];
  const errorCode =
    typeof declared === 'object' ? declared[getGenerationRules(world).protocol.version] : declared;
  return errorCode === undefined ? result : { ...result, errorCode };
}

/** Whether a command was rejected only because the state that it asks for already exists. */
export const isRedundantRequest = (result: CommandResult): boolean =>
  !result.ok && result.errorCode === ERROR_SUCCESS;
