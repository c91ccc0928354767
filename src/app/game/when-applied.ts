import type { CommandResult } from '#domain';
import type { SubmitResult } from '#session';

/** Calls `next` when a command has taken effect: immediately, unless a teammate's browser executes it. */
export function whenApplied(result: SubmitResult, next: (result: CommandResult) => void): void {
  if (result.onApplied === undefined) next(result);
  else result.onApplied(next);
}
