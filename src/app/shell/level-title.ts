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

/** The same in a language; English, then the id, when that language has none. */
export function levelTexts(levelId: string, language: string, own: OwnLevels): LevelTitle {
  const entry = own[levelOfWorkshop(levelId)] ?? levelIndex.find((level) => level.id === levelId);
  const text = entry && textsFor<Partial<LevelTitle>>(entry.text, language);
  return { title: text?.title || writtenIdOf(levelOfWorkshop(levelId)), summary: text?.summary ?? '' };
}

/** What levels are called, in the language in use. */
export function useLevelTexts(): (levelId: string) => LevelTitle {
  const { i18n } = useTranslation('app');
  const own = useStore(useServices().ownLevels);
  return (levelId) => levelTexts(levelId, i18n.language, own);
}

/** The level's name, in a component; empty without a level. */
export function useLevelTitle(levelId: string | null): string {
  const textsOf = useLevelTexts();
  return levelId === null ? '' : textsOf(levelId).title;
}
