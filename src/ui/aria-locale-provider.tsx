import type { ReactNode } from 'react';
import { I18nProvider } from 'react-aria-components';
import { currentLanguage } from '#i18n';
import { useTranslator } from './use-text.ts';

/** Makes React Aria use the game's language instead of the browser's for announcements and number formats. */
export function AriaLocaleProvider({ children }: { children: ReactNode }): ReactNode {
  // Rerender when the language changes.
  useTranslator();
  return <I18nProvider locale={currentLanguage().tag}>{children}</I18nProvider>;
}
