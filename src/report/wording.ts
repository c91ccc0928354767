import type { Translate } from '#i18n';
import { describeDuration } from '#i18n/duration';

/** The language of a report, which on the command line is not that of a page. */
export interface Wording {
  /** A language tag, such as `de-DE`. */
  readonly language: string;
  readonly translate: Translate;
  formatNumber(value: number): string;
  formatDuration(durationMs: number): string;
}

export const createWording = (language: string, translate: Translate): Wording => ({
  language,
  translate,
  formatNumber: new Intl.NumberFormat(language, { maximumFractionDigits: 0 }).format,
  formatDuration: (durationMs) => describeDuration(durationMs, translate),
});
