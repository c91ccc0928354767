import type { Command } from '#domain';
import type { Commands } from './use-commands.tsx';

/** Builds the command that adds a member to a list or removes one. */
export type MemberCommand = (name: string, isIn: boolean) => Command;

/**
 * Returns the commands that turn `before` into `after`. Additions come first because some lists must not be
 * empty.
 */
export function memberChanges(
  before: readonly string[],
  after: readonly string[],
  commandOf: MemberCommand,
): readonly Command[] {
  const joined = after.filter((name) => !before.includes(name));
  const left = before.filter((name) => !after.includes(name));
  return [...joined.map((name) => commandOf(name, true)), ...left.map((name) => commandOf(name, false))];
}

/** Submits commands in order, stopping at the first rejection. Returns whether all were accepted. */
export function sendChanges(commands: Commands, changes: readonly Command[]): boolean {
  return changes.every((command) => commands.submit(command).ok);
}
