import { readFileSync } from 'node:fs';
import { isPerformanceTask } from '#exam';
import { ok } from '#kernel';
import {
  compileLevel,
  type LevelError,
  type LevelValuePath,
  type LevelWithFaultyRuns,
  type UncheckedLevelData,
} from '#levels';
import { parseYaml, type YamlFile } from '../../src/authoring/parse-yaml.ts';
import { loadLevel } from '../../src/courseware/load-level.ts';
import { readTask } from '../support/performance-tasks.ts';

/** The names of a level's files, keyed by their location in `UncheckedLevelData`. */
export const levelFileNames = {
  level: 'level.yaml',
  solution: 'solution.yaml',
  blunders: 'blunders.yaml',
  'text en': 'text.en.yaml',
  'text de': 'text.de.yaml',
} as const;

export type LevelFileKey = keyof typeof levelFileNames;

/** Reads a source file from a built-in level, which defaults to level 01. */
export function readLevelFile(key: LevelFileKey, level = '01-first-cluster'): string {
  return readFileSync(new URL(`../../levels/${level}/${levelFileNames[key]}`, import.meta.url), 'utf8');
}

const compiled = new Map<string, LevelWithFaultyRuns>();

/** Compiles a built-in level and caches it for the life of the worker. */
export function getBuiltInLevel(id: string): LevelWithFaultyRuns {
  const cached = compiled.get(id);
  if (cached !== undefined) return cached;
  const level = isPerformanceTask(id) ? ok({ ...readTask(id).level, blunders: [] }) : loadLevel(id);
  if (!level.ok) throw new Error(JSON.stringify(level.error));
  compiled.set(id, level.value);
  return level.value;
}

export const getFirstLevel = (): LevelWithFaultyRuns => getBuiltInLevel('01-first-cluster');

const kindOf = (key: LevelFileKey) => (key.startsWith('text') ? 'prose' : 'names');

const originals = new Map<LevelFileKey, YamlFile>();

function original(key: LevelFileKey): YamlFile {
  const cached = originals.get(key) ?? parseYaml(readLevelFile(key), levelFileNames[key], kindOf(key));
  originals.set(key, cached);
  return cached;
}

/**
 * Compiles level 01 with the contents of one file replaced by `text`. The errors include YAML syntax errors.
 */
export function compileWithFile(
  key: LevelFileKey,
  text: string,
): { readonly level: LevelWithFaultyRuns | null; readonly errors: readonly LevelError[] } {
  const changed = parseYaml(text, levelFileNames[key], kindOf(key));
  if (changed.problems.length > 0) return { level: null, errors: changed.problems };
  const file = (fileKey: LevelFileKey) => (fileKey === key ? changed : original(fileKey));
  const sources: UncheckedLevelData = {
    level: file('level').value,
    solution: file('solution').value,
    blunders: file('blunders').value,
    text: { en: file('text en').value, de: file('text de').value },
  };
  const locate = ([first, ...steps]: LevelValuePath) =>
    first === 'text'
      ? file(`text ${steps[0]}` as LevelFileKey).locate(steps.slice(1))
      : file(first as LevelFileKey).locate(steps);
  const compiled = compileLevel(sources, locate);
  return compiled.ok ? { level: compiled.value, errors: [] } : { level: null, errors: compiled.error };
}
