import { existsSync } from 'node:fs';
import { join } from 'node:path';
import {
  createUnreadableYamlFile,
  type ParsedLevel,
  parseLevelFiles,
  parseYaml,
  type YamlContentKind,
  type YamlFile,
} from '#authoring';
import { yamlLimits } from '#files';
import { joinIgnoringCase, listFolderEntries } from './folders.ts';
import { displayPath, readTextFile } from './text-file.ts';

/** Reads and parses a YAML file, keeping source locations for error messages. */
export function readYamlFile(path: string, kind?: YamlContentKind, limits = yamlLimits): YamlFile {
  const text = readTextFile(path, limits);
  return text.ok
    ? parseYaml(text.value, displayPath(path), kind)
    : createUnreadableYamlFile(displayPath(path), text.error);
}

/**
 * Parses the files in a level folder. Each preset is read from the first of `presetFolders` that contains it.
 */
export function readLevelFolder(folder: string, presetFolders: readonly string[]): ParsedLevel {
  const pathOf = (name: string): string => {
    if (!name.startsWith('presets/')) return join(folder, name);
    const paths = presetFolders.map((one) => joinIgnoringCase(one, name.slice('presets/'.length)));
    return paths.find(existsSync) ?? join(folder, name);
  };
  return parseLevelFiles({
    names: listFolderEntries(folder),
    read: (name) => (existsSync(pathOf(name)) ? readTextFile(pathOf(name), yamlLimits) : undefined),
    displayName: (name) => displayPath(pathOf(name)),
  });
}
