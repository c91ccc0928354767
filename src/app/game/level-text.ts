import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { selectTranslation } from '#i18n';
import { type CompiledLevel, type LevelText, withoutPendingFixes } from '#levels';
import { fillRunPlaceholders } from '#session';

interface CacheEntry {
  /** The level text as JSON, with its placeholders unresolved. */
  readonly open: string;
  /** Parsed text, keyed by pending causes and resolved JSON. Views request it on every frame. */
  readonly filled: Map<string, LevelText>;
}

const cache = new WeakMap<LevelText, CacheEntry>();

/** Returns the localized title from the level itself, because a class's level may not be in the index. */
export function useCompiledLevelTitle({ id, texts }: CompiledLevel): Pick<LevelText, 'title' | 'lang'> {
  const { i18n } = useTranslation('app');
  return selectTranslation(texts, i18n.language) ?? { title: id };
}

/** Returns the level's text in `language`, falling back to English. `world` supplies placeholder values. */
export function getLocalizedLevelText(
  level: CompiledLevel,
  language: string,
  world: World | null = null,
): LevelText | null {
  const found = selectTranslation(level.texts, language) ?? null;
  if (found === null) return null;
  const { open, filled } = cache.get(found) ?? { open: JSON.stringify(found), filled: new Map() };
  cache.set(found, { open, filled });
  const json = fillRunPlaceholders(open, world);
  const pending =
    world?.goal.incident?.causes.flatMap(({ id, occurredAt }) => (occurredAt === null ? id : [])) ?? [];
  const key = `${pending}${json}`;
  const text = filled.get(key) ?? withoutPendingFixes(JSON.parse(json) as LevelText, pending);
  filled.set(key, text);
  return text;
}
