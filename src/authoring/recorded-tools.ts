import { type ConsoleId, consoleIds } from '#levels';
import { getUsualPlace, type Session } from '#session';

/**
 * Adds the consoles in which a recording's commands are issued, so that trainees can undo them. The log does not
 * say whether a command was typed instead, so any console brings Command Prompt with it.
 */
export function withRecordedTools(tools: readonly ConsoleId[], session: Session): readonly ConsoleId[] {
  const places = session.deeds().map(({ command }) => getUsualPlace(command));
  const used = consoleIds.filter((id) => places.includes(id));
  return used.length === 0 ? tools : [...new Set<ConsoleId>([...tools, ...used, 'command-prompt'])];
}
