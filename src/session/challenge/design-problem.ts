import type { Command, Reason, ReasonCode, ReasonParams } from '#domain';

/** The reason that a design cannot be built or tested. */
export interface DesignProblem extends Reason {
  /** The build step that the engine rejected, if any. */
  readonly command?: Command;
  /** The zero-based index of the console change that caused the problem, if any. */
  readonly consoleChange?: number;
}

/** Returns a list with the problem if the condition holds, so that checks can be concatenated. */
export const problemIf = (
  condition: boolean,
  reason: ReasonCode,
  params: ReasonParams = {},
): readonly DesignProblem[] => (condition ? [{ reason, params }] : []);
