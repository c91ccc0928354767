import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { textsFor } from '#i18n';
import type { CompiledLevel, LevelText } from '#levels';
import { inThisRun } from './run-words.ts';

interface Written {
  /** The level text as JSON, with its placeholders unresolved. */
  readonly open: string;
  /** Parsed text, keyed by resolved JSON. Views request it on every frame, but it rarely changes. */
  readonly filled: Map<string, LevelText>;
}

const written = new WeakMap<LevelText, Written>();

/** Returns the localized title from the level itself, because a class's level may not be in the index. */
export function useTitleOf({ id, texts }: CompiledLevel): string {
  const { i18n } = useTranslation('app');
  return textsFor(texts, i18n.language)?.title ?? id;
}

/** Returns the level's text in `language`, falling back to English. `world` supplies placeholder values. */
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
