import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { listColleagueMistakes } from '#domain/selectors';
import { selectTranslation } from '#i18n';
import { type CompiledLevel, type LevelText, withMistakeHints, withoutPendingFixes } from '#levels';
import { fillRunPlaceholders } from '#session';

interface CacheEntry {
  /** The level text as JSON, with its placeholders unresolved. */
  readonly open: string;
  /** Parsed text, keyed by pending causes, open mistakes and resolved JSON. Views request it on every frame. */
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
  const mistakes = world === null ? [] : listColleagueMistakes(world).filter((one) => !one.isCorrected);
  const key = `${pending}${JSON.stringify(mistakes)}${json}`;
  const text =
    filled.get(key) ??
    withMistakeHints(withoutPendingFixes(JSON.parse(json) as LevelText, pending), mistakes);
  filled.set(key, text);
  return text;
}
