import type { ConsoleId } from '#levels';
import { consoleRegistry, type StartMenuFolder, startMenuFolders } from '../consoles.ts';

/** A Start menu folder and the consoles in it that the level allows. */
export interface StartMenuGroup {
  readonly folder: StartMenuFolder;
  readonly ids: readonly ConsoleId[];
}

/** Groups consoles by Start menu folder, omitting empty folders. */
export function groupByStartMenuFolder(ids: readonly ConsoleId[]): readonly StartMenuGroup[] {
  return startMenuFolders
    .map((folder) => ({ folder, ids: ids.filter((id) => consoleRegistry[id].folder === folder) }))
    .filter((entry) => entry.ids.length > 0);
}
