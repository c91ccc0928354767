import type { Command } from '#domain';
import { canonical } from '#kernel';
import type { LogEntry, Order } from './messages.ts';

/**
 * An instructor command that changes the simulation. Messages and speed changes are not logged and are
 * excluded.
 */
export interface Deed {
  readonly n: number;
  /** The earliest simulated time at which the command runs. 0 means immediately. */
  readonly at: number;
  readonly command: Command;
  /** The canonical form of `command`, for comparison. */
  readonly key: string;
  /** Whether the command was canceled. If so, it appears only in logs in which it had already run. */
  readonly isWithdrawn: boolean;
}

/** Returns the numbers of the instructor commands that were canceled. */
export function withdrawnIn(orders: readonly Order[]): ReadonlySet<number> {
  return new Set(orders.flatMap(({ withdraw }) => withdraw ?? []));
}

/**
 * Returns the simulation commands sorted by due time, so that an immediate command does not wait for one that
 * was scheduled earlier. Canceled commands sort last, so that a log entry matches an active command if
 * possible.
 */
export function deedsIn(orders: readonly Order[]): readonly Deed[] {
  const withdrawn = withdrawnIn(orders);
  return orders
    .flatMap(({ n, at, do: command }) =>
      command === undefined
        ? []
        : [{ n, at: at ?? 0, command, key: canonical(command), isWithdrawn: withdrawn.has(n) }],
    )
    .sort(
      (one, other) =>
        Number(one.isWithdrawn) - Number(other.isWithdrawn) || one.at - other.at || one.n - other.n,
    );
}

/**
 * Adds the command that matches a log entry to `applied`. Returns false if the instructor issued no such
 * command.
 */
export function tickOff(
  { at, command }: Pick<LogEntry, 'at' | 'command'>,
  deeds: readonly Deed[],
  given: Set<number>,
): boolean {
  const key = canonical(command);
  const deed = deeds.find((one) => one.key === key && one.at <= at && !given.has(one.n));
  if (deed !== undefined) given.add(deed.n);
  return deed !== undefined;
}

/** Returns the numbers of the instructor commands that appear in a log. */
export function givenIn(log: readonly LogEntry[], deeds: readonly Deed[]): Set<number> {
  const given = new Set<number>();
  for (const entry of log) if (entry.actor === 'instructor') tickOff(entry, deeds, given);
  return given;
}
