import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type ParsedLevel, parseLevelFiles, parseYaml, unreadFile, type YamlFile } from '#authoring';
import { yamlLimits } from '#files';
import { namesIn, pathIn } from './folders.ts';
import { readTextFile, shownPath } from './text-file.ts';

/** Reads and parses a YAML file, keeping source locations for error messages. */
export function readYamlFile(path: string): YamlFile {
  const text = readTextFile(path, yamlLimits);
  return text.ok ? parseYaml(text.value, shownPath(path)) : unreadFile(shownPath(path), text.error);
}

/**
 * Parses the files in a level folder. Each preset is read from the first of `presetFolders` that contains it.
 */
export function readLevelFolder(folder: string, presetFolders: readonly string[]): ParsedLevel {
  const pathOf = (name: string): string => {
    if (!name.startsWith('presets/')) return join(folder, name);
    const paths = presetFolders.map((one) => pathIn(one, name.slice('presets/'.length)));
    return paths.find(existsSync) ?? join(folder, name);
  };
  return parseLevelFiles({
    names: namesIn(folder),
    read: (name) => (existsSync(pathOf(name)) ? readTextFile(pathOf(name), yamlLimits) : undefined),
    shown: (name) => shownPath(pathOf(name)),
  });
}
