import { useTranslation } from 'react-i18next';
import { selectTranslation } from '#i18n';
import { fillRunPlaceholders } from '#session';
import { useResolvedValue } from '../shell/use-resolved-value.ts';
import { useInstructorApi } from './instructor-api.ts';
import { fetchClassLevel } from './seat-runs.ts';

/** Returns a level's objective titles in the current language, by objective ID. */
export function useObjectiveTitles(hash: string): Readonly<Record<string, string>> {
  const { i18n } = useTranslation();
  const api = useInstructorApi();
  const level = useResolvedValue(() => fetchClassLevel(api, hash), hash);
  const text = level?.ok ? selectTranslation(level.value.texts, i18n.language) : undefined;
  return Object.fromEntries(
    Object.entries(text?.objectives ?? {}).map(([id, { title }]) => [id, fillRunPlaceholders(title, null)]),
  );
}
