import { useTranslation } from 'react-i18next';
import { selectTranslation } from '#i18n';
import { fillRunPlaceholders } from '#session';
import { useClassLevel } from './use-class-level.ts';

/** Returns a level's objective titles in the current language, by objective ID. */
export function useObjectiveTitles(hash: string): Readonly<Record<string, string>> {
  const { i18n } = useTranslation();
  const level = useClassLevel(hash);
  const text = level?.ok ? selectTranslation(level.value.texts, i18n.language) : undefined;
  return Object.fromEntries(
    Object.entries(text?.objectives ?? {}).map(([id, { title }]) => [id, fillRunPlaceholders(title, null)]),
  );
}
