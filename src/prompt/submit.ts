import { type Command, type CommandResult, isRedundantRequest, validateCommand, type World } from '#domain';

/** Whether a command line would report an error for the command. */
export function wouldFail(world: World, command: Command): boolean {
  const result = validateCommand(world, command);
  return !result.ok && !isRedundantRequest(result);
}

/** Submits one of a plan's commands. A request for a state that already exists succeeds without being logged. */
export const submitPlannedCommand = (
  world: World,
  command: Command,
  submit: (command: Command) => CommandResult,
): CommandResult =>
  isRedundantRequest(validateCommand(world, command)) ? { ok: true, warnings: [] } : submit(command);
