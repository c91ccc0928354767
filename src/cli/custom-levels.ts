import { join } from 'node:path';
import { findFileName } from '#files';
import type { CompiledLevel } from '#levels';
import { joinIgnoringCase, listFolderEntries } from './folders.ts';
import { loadLevel } from './load-level.ts';
import { type Output, reportLevelErrors } from './output.ts';

/** The level folders in a data folder, by folder name. */
export function customLevelFoldersByName(dataFolder: string): ReadonlyMap<string, string> {
  const root = joinIgnoringCase(dataFolder, 'levels');
  const folders = listFolderEntries(root).map((name) => [name, join(root, name)] as const);
  return new Map(
    folders.filter(([, folder]) => findFileName(listFolderEntries(folder), 'level.yaml') !== undefined),
  );
}

/**
 * The custom levels that a class server offers. Errors in their files are reported on the server's console.
 */
export function createCustomLevelSource(dataFolder: string, output: Output) {
  return {
    ids: () => [...customLevelFoldersByName(dataFolder).keys()],
    load(id: string): CompiledLevel | null {
      const folder = customLevelFoldersByName(dataFolder).get(id);
      if (folder === undefined) return null;
      const level = loadLevel(folder);
      if (level.ok) return level.value;
      if (level.error.kind === 'level') reportLevelErrors(output, level.error.errors);
      return null;
    },
  };
}
