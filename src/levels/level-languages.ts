import { translatedLanguageIds } from '#i18n/languages';

/** The languages in which every level can be played. */
export const levelLanguages = translatedLanguageIds;

function isBlank(value: unknown): boolean {
  if (typeof value === 'object' && value !== null) return Object.values(value).every(isBlank);
  return String(value ?? '').trim() === '';
}

/** Drops the text files in which nothing has been written. If all are blank, keeps the first to report on. */
export function selectWrittenTexts(
  files: Readonly<Record<string, unknown>>,
): Readonly<Record<string, unknown>> {
  const present = Object.entries(files).filter(([, text]) => text !== undefined);
  const written = present.filter(([, text]) => !isBlank(text));
  const first = present.find(([language]) => language === 'en') ?? present[0];
  return Object.fromEntries(written.length > 0 || first === undefined ? written : [first]);
}

/** Fills each missing language with the existing text, and records that text's language in `lang`. */
export function withFallbackTexts<T extends object>(
  texts: Readonly<Record<string, T>>,
): Readonly<Record<string, T & { readonly lang?: string }>> {
  const lang = [...levelLanguages, ...Object.keys(texts)].find((language) => language in texts);
  const fallback = lang === undefined ? undefined : texts[lang];
  if (lang === undefined || fallback === undefined) return texts;
  const missing = levelLanguages.filter((language) => !(language in texts));
  return { ...texts, ...Object.fromEntries(missing.map((language) => [language, { ...fallback, lang }])) };
}
