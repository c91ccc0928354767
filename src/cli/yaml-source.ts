import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type ParsedLevel, parseLevelFiles, parseYaml, unreadFile, type YamlFile } from '#authoring';
import { yamlLimits } from '#files';
import { namesIn, pathIn } from './folders.ts';
import { readTextFile, shownPath } from './text-file.ts';

/** Reads and parses one YAML file with names. */
export function readYamlFile(path: string): YamlFile {
  const text = readTextFile(path, yamlLimits);
  return text.ok ? parseYaml(text.value, shownPath(path)) : unreadFile(shownPath(path), text.error);
}

/** Reads and parses the files of a level folder, and the presets that it names from the first of `presetFolders` that has them. */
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
