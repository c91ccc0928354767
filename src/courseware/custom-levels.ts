import { join } from 'node:path';
import { findFileName } from '#files';
import { joinIgnoringCase, listFolderEntries } from './folders.ts';

/** The level folders in a data folder, by folder name. */
export function customLevelFoldersByName(dataFolder: string): ReadonlyMap<string, string> {
  const root = joinIgnoringCase(dataFolder, 'levels');
  const folders = listFolderEntries(root).map((name) => [name, join(root, name)] as const);
  return new Map(
    folders.filter(([, folder]) => findFileName(listFolderEntries(folder), 'level.yaml') !== undefined),
  );
}
