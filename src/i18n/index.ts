export {
  formatCalendarDate,
  formatClock,
  formatDuration,
  formatLanguageName,
  formatLongDate,
  formatNumber,
  formatPercent,
} from './format.ts';
export {
  currentLanguage,
  i18n,
  initI18n,
  loadTranslations,
  onLanguageChange,
  prefetchTranslations,
  setLanguage,
  t,
} from './instance.ts';
export {
  getLanguageById,
  type Language,
  type LanguageId,
  languages,
  negotiateLanguage,
  selectTranslation,
} from './languages.ts';
export type { LeafPath, Namespace, Resources } from './resources.ts';
export { type Translate, translate } from './translate.ts';
export type { TranslationPart } from './translation-parts.ts';
