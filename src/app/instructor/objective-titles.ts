import { useTranslation } from 'react-i18next';
import { textsFor } from '#i18n';
import { inThisRun } from '../game/run-words.ts';
import { usePromise } from '../shell/use-promise.ts';
import { classLevel } from './seat-runs.ts';
import { useTrainerLink } from './trainer-link.ts';

/** Returns a level's objective titles in the current language, by objective ID. */
export function useObjectiveTitles(hash: string): Readonly<Record<string, string>> {
  const { i18n } = useTranslation();
  const ask = useTrainerLink();
  const level = usePromise(() => classLevel(ask, hash), hash);
  const text = level === null ? undefined : textsFor(level.texts, i18n.language);
  return Object.fromEntries(
    Object.entries(text?.objectives ?? {}).map(([id, { title }]) => [id, inThisRun(title, null)]),
  );
}
