import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { textsFor } from '#i18n';
import type { CompiledLevel, LevelText } from '#levels';
import { inThisRun } from './run-words.ts';

interface Written {
  /** The texts as they stand in the level. */
  readonly open: string;
  /** The same with the names of a run, by their words: views ask with each frame, and few of these differ. */
  readonly filled: Map<string, LevelText>;
}

const written = new WeakMap<LevelText, Written>();

/** What a level calls itself, in the language in use: one of a class is on no course map. */
export function useTitleOf({ id, texts }: CompiledLevel): string {
  const { i18n } = useTranslation('app');
  return textsFor(texts, i18n.language)?.title ?? id;
}

/** The level's texts in the language in use, or in English; with a world they name what happened in it. */
export function levelTextOf(
  level: CompiledLevel,
  language: string,
  world: World | null = null,
): LevelText | null {
  const found = textsFor(level.texts, language) ?? null;
  if (found === null) return null;
  const { open, filled } = written.get(found) ?? { open: JSON.stringify(found), filled: new Map() };
  written.set(found, { open, filled });
  const words = inThisRun(open, world);
  const text = filled.get(words) ?? (JSON.parse(words) as LevelText);
  filled.set(words, text);
  return text;
}
