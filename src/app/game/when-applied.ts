import type { DeferredResult } from '#classroom';
import type { CommandResult } from '#domain';

/** Calls `next` when a command has taken effect: immediately, unless a teammate's browser executes it. */
export function whenApplied(
  result: CommandResult | DeferredResult,
  next: (result: CommandResult) => void,
): void {
  if ('applied' in result) void result.applied.then(next);
  else next(result);
}
