import type { Command } from '#domain';
import { serializeCanonical } from '#kernel';
import type { InstructorCommand, LogEntry } from './messages.ts';

/** An instructor command that changes the simulation and is logged, unlike a message or a speed change. */
export interface InstructorSimCommand {
  readonly n: number;
  /** The earliest simulated time at which the command runs. 0 means immediately. */
  readonly at: number;
  readonly command: Command;
  /** The canonical form of `command`, for comparison. */
  readonly key: string;
  /** Whether the command was canceled or has expired. If so, it appears only in logs in which it had already run. */
  readonly isWithdrawn: boolean;
  /** The number of the fault that this command repairs. It runs only where that fault has occurred. */
  readonly undoes: number | undefined;
}

/** Returns the numbers of the instructor commands that were canceled. */
export function getCanceledCommandNumbers(orders: readonly InstructorCommand[]): ReadonlySet<number> {
  return new Set(orders.flatMap(({ withdraw }) => withdraw ?? []));
}

/**
 * Returns the simulation commands sorted by due time, so that an immediate command does not wait for one that
 * was scheduled earlier. Canceled commands sort last, so that a log entry matches an active command if
 * possible.
 *
 * @param restarts the number of attempts that had ended when the run began. Commands for those have expired.
 */
export function listInstructorSimCommands(
  orders: readonly InstructorCommand[],
  restarts = 0,
): readonly InstructorSimCommand[] {
  const withdrawn = getCanceledCommandNumbers(orders);
  return orders
    .flatMap(({ n, at, do: command, attempts, withdraw: undoes }) => {
      if (command === undefined) return [];
      const hasExpired = attempts !== undefined && Object.values(attempts).every((one) => one <= restarts);
      const isWithdrawn = hasExpired || withdrawn.has(n);
      return [{ n, at: at ?? 0, command, key: serializeCanonical(command), isWithdrawn, undoes }];
    })
    .sort(
      (one, other) =>
        Number(one.isWithdrawn) - Number(other.isWithdrawn) || one.at - other.at || one.n - other.n,
    );
}

/**
 * Adds the command that matches a log entry to `applied`. Returns false if the instructor issued no such
 * command.
 */
export function markCommandApplied(
  { at, command }: Pick<LogEntry, 'at' | 'command'>,
  commands: readonly InstructorSimCommand[],
  applied: Set<number>,
): boolean {
  const key = serializeCanonical(command);
  const match = commands.find((one) => one.key === key && one.at <= at && !applied.has(one.n));
  if (match !== undefined) applied.add(match.n);
  return match !== undefined;
}

/** Returns the numbers of the instructor commands that appear in a log. */
export function getAppliedCommandNumbers(
  log: readonly LogEntry[],
  commands: readonly InstructorSimCommand[],
): Set<number> {
  const applied = new Set<number>();
  for (const entry of log) if (entry.actor === 'instructor') markCommandApplied(entry, commands, applied);
  return applied;
}
