import type { Command } from '#domain';

/** Builds the command that adds a member to a list or removes one. */
export type MembershipCommandFactory = (name: string, isIn: boolean) => Command;

/**
 * Returns the commands that turn `before` into `after`. Additions come first because some lists must not be
 * empty.
 */
export function buildMembershipCommands(
  before: readonly string[],
  after: readonly string[],
  commandOf: MembershipCommandFactory,
): readonly Command[] {
  const added = after.filter((name) => !before.includes(name));
  const removed = before.filter((name) => !after.includes(name));
  return [...added.map((name) => commandOf(name, true)), ...removed.map((name) => commandOf(name, false))];
}
