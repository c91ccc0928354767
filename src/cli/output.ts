import { formatLevelError, type UsageError } from '#courseware/errors';
import type { LevelError } from '#levels';

/**
 * Process exit codes. `notWon` also covers failed validation and other failures that are not caused by bad
 * input.
 */
export const exitCodes = { ok: 0, notWon: 1, badInput: 2 } as const;

/** The destination for a command's output. Tests supply their own implementation. */
export interface Output {
  line(text: string): void;
  error(text: string): void;
}

export interface JsonOption {
  readonly json?: boolean;
}

/** Prints a usage error and returns the exit code. */
export function reportUsageError(output: Output, { message, remedy }: UsageError): number {
  output.error(`${message}\n  ${remedy}`);
  return exitCodes.badInput;
}

/** Prints errors in level or other content files and returns the exit code. */
export function reportLevelErrors(output: Output, errors: readonly LevelError[]): number {
  for (const error of errors) output.error(formatLevelError(error));
  return exitCodes.badInput;
}
