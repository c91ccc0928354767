import { levelIndex } from 'virtual:levels';
import { useTranslation } from 'react-i18next';
import { textsFor } from '#i18n';
import { useServices } from '../services/services.ts';
import { useStore } from '../store/external-store.ts';
import { levelOfWorkshop, type OwnLevels, writtenIdOf } from '../store/own-levels.ts';

/** A level's name and one-line summary. */
export interface LevelTitle {
  readonly title: string;
  readonly summary: string;
}

/** Returns a level's localized title and summary. The title falls back to English, then to the level ID. */
export function levelTexts(levelId: string, language: string, own: OwnLevels): LevelTitle {
  const entry = own[levelOfWorkshop(levelId)] ?? levelIndex.find((level) => level.id === levelId);
  const text = entry && textsFor<Partial<LevelTitle>>(entry.text, language);
  return { title: text?.title || writtenIdOf(levelOfWorkshop(levelId)), summary: text?.summary ?? '' };
}

/** Returns a function that looks up a level's title and summary in the current language. */
export function useLevelTexts(): (levelId: string) => LevelTitle {
  const { i18n } = useTranslation('app');
  const own = useStore(useServices().ownLevels);
  return (levelId) => levelTexts(levelId, i18n.language, own);
}

/** Returns the level's localized title, or an empty string if `levelId` is null. */
export function useLevelTitle(levelId: string | null): string {
  const textsOf = useLevelTexts();
  return levelId === null ? '' : textsOf(levelId).title;
}
