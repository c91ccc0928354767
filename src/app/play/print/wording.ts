import { currentLanguage, formatDuration, formatNumber, translate } from '#i18n';
import type { Wording } from '#report';

/** Returns the wording of the page's current language. */
export const getWording = (): Wording => ({
  language: currentLanguage().tag,
  translate,
  formatNumber,
  formatDuration,
});
