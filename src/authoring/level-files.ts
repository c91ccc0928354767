import { decodeText, findFileName, sizeFault, type TextFault, yamlLimits } from '#files';
import { err, type Result } from '#kernel';
import type { LevelSources, Locate } from '#levels';
import { parseYaml, unreadFile, type YamlFile } from './parse-yaml.ts';

/** Where the files of one level come from: a folder on a disk, a zip, the store of a browser. */
export interface LevelFiles {
  /** The files beside `level.yaml`, itself among them. */
  readonly names: readonly string[];
  /** A file of the level, or `presets/<name>.yaml`; undefined when there is none. */
  readonly read: (name: string) => Result<string, TextFault> | undefined;
  /** The name under which people know the file. */
  readonly shown: (name: string) => string;
}

/** The parsed files of a level, ready for `compileLevel`. */
export interface ParsedLevel {
  /** The text of each file that was read, by its name: "level.yaml", "presets/<name>.yaml". */
  readonly texts: ReadonlyMap<string, string>;
  readonly sources: LevelSources;
  readonly locate: Locate;
  readonly problems: YamlFile['problems'];
}

/**
 * The files of the level in a folder, among files that are named by their paths. Presets are looked for in `presets`
 * beside that folder, then at the top.
 */
export function levelFilesIn(files: ReadonlyMap<string, Uint8Array>, folder: string): LevelFiles {
  const beside = folder.replace(/[^/]+\/$/, '');
  const pathOf = (name: string): string => {
    if (!name.startsWith('presets/')) return folder + name;
    return files.has(beside + name) ? beside + name : name;
  };
  return {
    names: [...files.keys()].flatMap((path) => {
      const name = path.slice(folder.length);
      return path.startsWith(folder) && !name.includes('/') ? [name] : [];
    }),
    read: (name) => {
      const bytes = files.get(pathOf(name));
      if (bytes === undefined) return undefined;
      const tooLarge = sizeFault(bytes.length, yamlLimits);
      return tooLarge === null ? decodeText(bytes) : err(tooLarge);
    },
    shown: pathOf,
  };
}

/** The folders that hold a `level.yaml`, each with its last slash; the outermost first. */
export function levelFoldersIn(paths: readonly string[]): readonly string[] {
  const depth = (folder: string): number => folder.split('/').length;
  const folders = paths.flatMap((path) => /^(.*\/|)level\.ya?ml$/i.exec(path)?.[1] ?? []);
  return [...new Set(folders)].sort((a, b) => depth(a) - depth(b) || (a < b ? -1 : 1));
}

/** Parses the files of a level and the presets that it names. Absent ones stay undefined: the compiler says what is missing. */
export function parseLevelFiles({ names, read, shown }: LevelFiles): ParsedLevel {
  const files = new Map<string, YamlFile>();
  const texts = new Map<string, string>();
  const parse = (key: string, name: string): unknown => {
    const actual = findFileName(names, name) ?? name;
    const text = read(actual);
    if (text === undefined) return undefined;
    if (text.ok) texts.set(name, text.value);
    const kind = key.startsWith('text ') ? 'prose' : 'names';
    const file = text.ok ? parseYaml(text.value, shown(actual), kind) : unreadFile(shown(actual), text.error);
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
  const sources: LevelSources = {
    level,
    presets,
    solution: parse('solution', 'solution.yaml'),
    blunders: parse('blunders', 'blunders.yaml'),
    text,
  };
  const locate: Locate = ([key, ...steps]) => {
    const [which] = steps;
    const isOneOfMany = key === 'text' || key === 'preset';
    const file = files.get(isOneOfMany ? `${key} ${which}` : String(key));
    if (file !== undefined) return file.locate(isOneOfMany ? steps.slice(1) : steps);
    const name = key === 'text' ? `text.${which}.yaml` : `${key}.yaml`;
    return { file: shown(name), line: 1, column: 1 };
  };
  return { texts, sources, locate, problems: [...files.values()].flatMap((file) => file.problems) };
}

/** The presets that a level names, as far as they are names. */
function presetNames(level: unknown): readonly string[] {
  const past = isRecord(level) ? level.past : undefined;
  const names: unknown = isRecord(past) ? past.presets : undefined;
  const isName = (name: unknown): name is string => typeof name === 'string' && /^[a-z0-9-]+$/.test(name);
  return Array.isArray(names) ? names.filter(isName) : [];
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
