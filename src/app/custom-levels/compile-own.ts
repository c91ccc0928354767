import { loadLevelFiles } from 'virtual:level-files';
import { compileParsedLevel, levelFilesIn, type ParsedLevel, parseLevelFiles } from '#authoring';
import type { Result } from '#kernel';
import type { CourseFacts, LevelError, ProvableLevel } from '#levels';
import type { OwnLevel } from '../store/own-levels.ts';
import type { LevelTexts } from './level-store.ts';

/** The files of an own level, and what has become of them. */
export interface CheckedLevel {
  readonly parsed: ParsedLevel;
  readonly compiled: Result<ProvableLevel, readonly LevelError[]>;
}

/** Checks the level in a folder of files. Presets of the product are there for all. */
export async function checkLevel(
  files: ReadonlyMap<string, Uint8Array>,
  folder: string,
): Promise<CheckedLevel> {
  return compiledOf(parseLevelFiles(levelFilesIn(new Map([...(await presetFiles()), ...files]), folder)));
}

/** The same for files that are parsed already. */
export const compiledOf = (parsed: ParsedLevel): CheckedLevel => ({
  parsed,
  compiled: compileParsedLevel(parsed),
});

/** The presets that come with the product. */
export const presetFiles = async (): Promise<ReadonlyMap<string, Uint8Array>> =>
  bytesOf(await loadLevelFiles('presets'), 'presets/');

/** Texts as the files from which they came. */
export function bytesOf(texts: LevelTexts, under = ''): ReadonlyMap<string, Uint8Array> {
  const encoder = new TextEncoder();
  return new Map(Object.entries(texts).map(([name, text]) => [under + name, encoder.encode(text)]));
}

/** What the course map says of a level, as far as its files can be read. */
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
