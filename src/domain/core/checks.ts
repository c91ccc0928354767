import { z } from 'zod/mini';
import type { PortId } from './ids.ts';
import { type CommandResult, type ReasonCode, type ReasonParams, rejectedResult } from './reasons.ts';

/** The result of a check: a rejection, or null if the check passed. */
export type CheckResult = Extract<CommandResult, { ok: false }> | null;

/** Returns a rejection if the condition is true, or null otherwise. */
export function rejectIf(condition: boolean, reason: ReasonCode, params: ReasonParams = {}): CheckResult {
  return condition ? (rejectedResult(reason, params) as CheckResult) : null;
}

/** Gives a rejection its own error number, if the operation rejects for the same reason with several numbers. */
export const withErrorCode = (errorCode: number, check: CheckResult): CheckResult =>
  check && { ...check, errorCode };

/**
 * Returns the first rejection, or allows the command if all checks pass. List checks in the order in which
 * the real product reports errors.
 */
export function runChecks(checks: readonly (() => CheckResult)[]): CommandResult {
  for (const check of checks) {
    const rejection = check();
    if (rejection !== null) return rejection;
  }
  return { ok: true, warnings: [] };
}

/** Rejects a name that is blank, is too long or contains invalid characters. */
export function checkNameValid(name: string, longest = 100): CheckResult {
  return (
    rejectIf(name.trim() === '', 'name.empty') ??
    rejectIf(name.length > longest, 'name.tooLong', { longest }) ??
    rejectIf(/["*?<>|\\]/.test(name), 'name.invalidCharacters', { name })
  );
}

/** Returns a value that the command's `query` has already verified. Throws if it is undefined. */
export function assertDefined<T>(row: T | undefined): T {
  if (row === undefined) throw new Error('a required value is missing; validate the command first');
  return row;
}

/** The schema for a port ID such as `NODE1/nic1`. The command's `query` checks that the port exists. */
export const portIdSchema = z
  .string()
  .check(z.minLength(1)) as z.ZodMiniType<string> as z.ZodMiniType<PortId>;

/** Builds the schema for a command whose only field is a nonempty name. */
export const singleNameCommandSchema = <K extends string>(key: K) =>
  z.strictObject({ [key]: z.string().check(z.minLength(1)) } as Record<K, z.ZodMiniString>);
