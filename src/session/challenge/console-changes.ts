import { type Command, type CommandType, type DesignSheet, parseCommand } from '#domain';
import { err, ok, type Result } from '#kernel';
import type { DesignProblem } from './design-problem.ts';

/** The commands that change settings. Others would bypass the bill or the design sheet, or change the users. */
const settingCommands: ReadonlySet<string> = new Set<CommandType>([
  'setGroupProperties',
  'setResourceProperties',
  'setResourceTypeProperties',
  'storeProperties',
  'setNetworkProperties',
  'setNetworkPriority',
  'configureConnection',
  'setConnectionEnabled',
  'setBindingOrder',
  'teamAdapters',
  'dissolveTeam',
  'setStorageGroupProperties',
]);

/** Whether a command that the trainee issued in a console can be kept as a part of the design. */
export const isConsoleChange = ({ type }: { readonly type: string }): boolean => settingCommands.has(type);

export function parseConsoleChanges({
  consoleChanges,
}: DesignSheet): Result<readonly Command[], DesignProblem> {
  const commands: Command[] = [];
  for (const [index, change] of consoleChanges.entries()) {
    const parsed = parseCommand(change);
    if (!parsed.ok || !isConsoleChange(change))
      return err({ reason: 'design.notASetting', params: { command: change.type }, consoleChange: index });
    commands.push(parsed.value);
  }
  return ok(commands);
}
