import { levelIndex } from 'virtual:levels';
import { useTranslation } from 'react-i18next';
import { selectTranslation } from '#i18n';
import { toChallengeId } from '#session/activities';
import { useServices } from '../platform/services.ts';
import {
  type CustomLevelIndex,
  type LevelTitleAndSummary,
  stripCustomPrefix,
  stripEditorPlaySuffix,
} from '../platform/store/custom-level-index.ts';
import { useStore } from '../platform/store/external-store.ts';
import { getCourseSummary } from './course-summaries.ts';

/** Returns a level's localized title and summary. The title falls back to English, then to the level ID. */
export function getLevelTitleAndSummary(
  levelId: string,
  language: string,
  customLevels: CustomLevelIndex,
): LevelTitleAndSummary {
  const id = toChallengeId(levelId) ?? levelId;
  const entry = customLevels[stripEditorPlaySuffix(id)] ?? levelIndex.find((level) => level.id === id);
  const text = entry && selectTranslation<Partial<LevelTitleAndSummary>>(entry.text, language);
  return {
    title: text?.title || stripCustomPrefix(stripEditorPlaySuffix(levelId)),
    summary: text?.summary ?? getCourseSummary('levels', id, language),
    lang: text?.lang,
  };
}

/** Returns a function that looks up a level's title and summary in the current language. */
export function useLevelTitleLookup(): (levelId: string) => LevelTitleAndSummary {
  const { i18n } = useTranslation('app');
  const customLevels = useStore(useServices().ownLevels);
  return (levelId) => getLevelTitleAndSummary(levelId, i18n.language, customLevels);
}

/** Returns the level's localized title, or an empty string if `levelId` is null. */
export function useLevelTitle(levelId: string | null): string {
  const textsOf = useLevelTitleLookup();
  return levelId === null ? '' : textsOf(levelId).title;
}

/** Returns the number at the start of a level's ID. */
export function levelNumber(levelId: string): number {
  return Number.parseInt(stripCustomPrefix(levelId), 10);
}

/** Formats the number in a level's ID with two digits, as the manual and the command line use it. */
export const formatLevelNumber = (levelId: string): string => String(levelNumber(levelId)).padStart(2, '0');
