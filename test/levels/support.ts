import { readFileSync } from 'node:fs';
import {
  compileLevel,
  type LevelError,
  type LevelPath,
  type LevelSources,
  type ProvableLevel,
} from '#levels';
import { parseYaml, type YamlFile } from '../../src/authoring/parse-yaml.ts';
import { loadLevel } from '../../src/cli/load-level.ts';

/** The names of a level's files, keyed by their location in `LevelSources`. */
export const levelFiles = {
  level: 'level.yaml',
  solution: 'solution.yaml',
  blunders: 'blunders.yaml',
  'text en': 'text.en.yaml',
  'text de': 'text.de.yaml',
} as const;

export type FileKey = keyof typeof levelFiles;

/** Reads a source file from a built-in level, which defaults to level 01. */
export function fileText(key: FileKey, level = '01-first-cluster'): string {
  return readFileSync(new URL(`../../levels/${level}/${levelFiles[key]}`, import.meta.url), 'utf8');
}

const compiled = new Map<string, ProvableLevel>();

/** Compiles a built-in level and caches it for the rest of the test file. */
export function levelCalled(id: string): ProvableLevel {
  const known = compiled.get(id);
  if (known !== undefined) return known;
  const level = loadLevel(id);
  if (!level.ok) throw new Error(JSON.stringify(level.error));
  compiled.set(id, level.value);
  return level.value;
}

export const levelOne = (): ProvableLevel => levelCalled('01-first-cluster');

const kindOf = (key: FileKey) => (key.startsWith('text') ? 'prose' : 'names');

const originals = new Map<FileKey, YamlFile>();

function original(key: FileKey): YamlFile {
  const known = originals.get(key) ?? parseYaml(fileText(key), levelFiles[key], kindOf(key));
  originals.set(key, known);
  return known;
}

/**
 * Compiles level 01 with the contents of one file replaced by `text`. The errors include YAML syntax errors.
 */
export function compileWith(
  key: FileKey,
  text: string,
): { readonly level: ProvableLevel | null; readonly errors: readonly LevelError[] } {
  const changed = parseYaml(text, levelFiles[key], kindOf(key));
  if (changed.problems.length > 0) return { level: null, errors: changed.problems };
  const file = (wanted: FileKey) => (wanted === key ? changed : original(wanted));
  const sources: LevelSources = {
    level: file('level').value,
    solution: file('solution').value,
    blunders: file('blunders').value,
    text: { en: file('text en').value, de: file('text de').value },
  };
  const locate = ([first, ...steps]: LevelPath) =>
    first === 'text'
      ? file(`text ${steps[0]}` as FileKey).locate(steps.slice(1))
      : file(first as FileKey).locate(steps);
  const compiled = compileLevel(sources, locate);
  return compiled.ok ? { level: compiled.value, errors: [] } : { level: null, errors: compiled.error };
}
