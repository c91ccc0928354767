import { loadLevelFiles } from 'virtual:level-files';
import { compileParsedLevel, levelFilesIn, type ParsedLevel, parseLevelFiles } from '#authoring';
import type { Result } from '#kernel';
import type { CourseFacts, LevelError, ProvableLevel } from '#levels';
import type { OwnLevel } from '../store/own-levels.ts';
import type { LevelTexts } from './level-store.ts';

/** A custom level's parsed files and the result of compiling them. */
export interface CheckedLevel {
  readonly parsed: ParsedLevel;
  readonly compiled: Result<ProvableLevel, readonly LevelError[]>;
}

/** Parses and compiles the level in `folder`. The built-in presets are always available to it. */
export async function checkLevel(
  files: ReadonlyMap<string, Uint8Array>,
  folder: string,
): Promise<CheckedLevel> {
  return compiledOf(parseLevelFiles(levelFilesIn(new Map([...(await presetFiles()), ...files]), folder)));
}

/** Compiles a level whose files have already been parsed. */
export const compiledOf = (parsed: ParsedLevel): CheckedLevel => ({
  parsed,
  compiled: compileParsedLevel(parsed),
});

/** Loads the built-in presets. */
export const presetFiles = async (): Promise<ReadonlyMap<string, Uint8Array>> =>
  bytesOf(await loadLevelFiles('presets'), 'presets/');

/** Encodes file contents as UTF-8, adding `prefix` to each name. */
export function bytesOf(texts: LevelTexts, under = ''): ReadonlyMap<string, Uint8Array> {
  const encoder = new TextEncoder();
  return new Map(Object.entries(texts).map(([name, text]) => [under + name, encoder.encode(text)]));
}

/** Builds a level's course map entry from whichever of its files could be parsed. */
export function ownLevelOf({ parsed, compiled }: CheckedLevel): OwnLevel {
  const texts = Object.entries(parsed.sources.text).map(([language, text]) => {
    const { title, summary } = (text ?? {}) as { readonly title?: unknown; readonly summary?: unknown };
    return [language, { title: String(title ?? ''), summary: String(summary ?? '') }];
  });
  const { course } = (parsed.sources.level ?? {}) as { readonly course?: CourseFacts };
  return {
    text: Object.fromEntries(texts),
    course: compiled.ok && course !== undefined ? { ...course, buildsOn: [] } : null,
    isReady: compiled.ok,
  };
}
