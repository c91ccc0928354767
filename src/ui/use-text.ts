import { useSyncExternalStore } from 'react';
import { i18n, onLanguageChange, t } from '#i18n';

const language = () => i18n.language;

/** Returns the translation function and rerenders the component when the language changes. */
export function useTranslator(): typeof t {
  useSyncExternalStore(onLanguageChange, language, language);
  return t;
}
