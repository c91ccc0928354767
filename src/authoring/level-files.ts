import { decodeText, findFileName, findSizeError, type TextFileError, yamlLimits } from '#files';
import { err, isRecord, type Result } from '#kernel';
import type { SourceLocator, UncheckedLevelData } from '#levels';
import { createUnreadableYamlFile, parseYaml, type YamlFile } from './parse-yaml.ts';

/** Provides access to a level's files, which can be in a folder, a ZIP archive or browser storage. */
export interface LevelFileReader {
  /** The names of all files in the level's folder, including `level.yaml`. */
  readonly names: readonly string[];
  /** Reads a level file or `presets/<name>.yaml`. Returns undefined if the file does not exist. */
  readonly read: (name: string) => Result<string, TextFileError> | undefined;
  /** Returns the file name to show in error messages. */
  readonly displayName: (name: string) => string;
}

/** The parsed files of a level, ready for `compileLevel`. */
export interface ParsedLevel {
  /** The text of each file that was read, keyed by name, such as "level.yaml" or "presets/<name>.yaml". */
  readonly texts: ReadonlyMap<string, string>;
  readonly sources: UncheckedLevelData;
  readonly locate: SourceLocator;
  readonly problems: YamlFile['problems'];
}

/**
 * Creates a reader for the level in `folder`, given files keyed by path. Presets are looked up first in a
 * sibling `presets` folder, then at the root.
 */
export function createLevelFileReader(
  files: ReadonlyMap<string, Uint8Array>,
  folder: string,
): LevelFileReader {
  const parentFolder = folder.replace(/[^/]+\/$/, '');
  const pathOf = (name: string): string => {
    if (!name.startsWith('presets/')) return folder + name;
    return files.has(parentFolder + name) ? parentFolder + name : name;
  };
  return {
    names: [...files.keys()].flatMap((path) => {
      const name = path.slice(folder.length);
      return path.startsWith(folder) && !name.includes('/') ? [name] : [];
    }),
    read: (name) => {
      const bytes = files.get(pathOf(name));
      if (bytes === undefined) return undefined;
      const tooLarge = findSizeError(bytes.length, yamlLimits);
      return tooLarge === null ? decodeText(bytes) : err(tooLarge);
    },
    displayName: pathOf,
  };
}

/** Returns the folders that contain a `level.yaml`, outermost first, each with a trailing slash. */
export function findLevelFolders(paths: readonly string[]): readonly string[] {
  const depth = (folder: string): number => folder.split('/').length;
  const folders = paths.flatMap((path) => /^(.*\/|)level\.ya?ml$/i.exec(path)?.[1] ?? []);
  return [...new Set(folders)].sort((a, b) => depth(a) - depth(b) || (a < b ? -1 : 1));
}

/**
 * Parses a level's files and the presets it uses. Missing files are left undefined for the compiler to
 * report.
 */
export function parseLevelFiles({ names, read, displayName: shown }: LevelFileReader): ParsedLevel {
  const files = new Map<string, YamlFile>();
  const texts = new Map<string, string>();
  const parse = (key: string, name: string): unknown => {
    const actual = findFileName(names, name) ?? name;
    const text = read(actual);
    if (text === undefined) return undefined;
    if (text.ok) texts.set(name, text.value);
    const kind = key.startsWith('text ') ? 'prose' : 'names';
    const file = text.ok
      ? parseYaml(text.value, shown(actual), kind)
      : createUnreadableYamlFile(shown(actual), text.error);
    files.set(key, file);
    return file.value;
  };
  const text: Record<string, unknown> = {};
  for (const name of [...names].sort()) {
    const language = /^text\.([a-z-]+)\.ya?ml$/i
      .exec(name)?.[1]
      ?.replace(/^\w+/, (code) => code.toLowerCase());
    if (language !== undefined) text[language] = parse(`text ${language}`, `text.${language}.yaml`);
  }
  const level = parse('level', 'level.yaml');
  const presets: Record<string, unknown> = {};
  for (const name of presetNames(level)) presets[name] = parse(`preset ${name}`, `presets/${name}.yaml`);
  const sources: UncheckedLevelData = {
    level,
    presets,
    solution: parse('solution', 'solution.yaml'),
    blunders: parse('blunders', 'blunders.yaml'),
    text,
  };
  const locate: SourceLocator = ([key, ...steps]) => {
    const [which] = steps;
    const isOneOfMany = key === 'text' || key === 'preset';
    const file = files.get(isOneOfMany ? `${key} ${which}` : String(key));
    if (file !== undefined) return file.locate(isOneOfMany ? steps.slice(1) : steps);
    const name = key === 'text' ? `text.${which}.yaml` : `${key}.yaml`;
    return { file: shown(name), line: 1, column: 1 };
  };
  return { texts, sources, locate, problems: [...files.values()].flatMap((file) => file.problems) };
}

/** Returns the preset names that a level lists, ignoring malformed entries. */
function presetNames(level: unknown): readonly string[] {
  const past = isRecord(level) ? level.past : undefined;
  const names: unknown = isRecord(past) ? past.presets : undefined;
  const isName = (name: unknown): name is string => typeof name === 'string' && /^[a-z0-9-]+$/.test(name);
  return Array.isArray(names) ? names.filter(isName) : [];
}
