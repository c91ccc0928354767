import type { World } from '#domain';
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

/**
 * Filters a level's consoles to those installed on a server. For example, System Manager requires Exchange
 * Setup.
 */
export function installedConsoles(
  allowed: readonly ConsoleId[],
  world: World,
  node: string,
): readonly ConsoleId[] {
  return allowed.filter((id) => consoleRegistry[id].isInstalled?.(world, node) !== false);
}
