import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createI18n } from '#courseware/translate';
import type { Namespace, Resources } from '#i18n';
import { isPartlyTranslated, type TranslatedLanguageId, translatedLanguageIds } from '#i18n/languages';

const locales = new URL('../../src/i18n/locales/', import.meta.url);

/** The languages that have a locale folder. */
export const localeFolders: readonly string[] = readdirSync(locales).sort();

/** Lists the files in a language's locale folder. */
export function listLocaleFiles(language: string): readonly string[] {
  return readdirSync(new URL(`${language}/`, locales)).sort();
}

/** Reads one locale file as it is. A missing file has no keys. */
export function readTranslatedKeys(language: string, name: Namespace): object {
  const file = new URL(`${language}/${name}.json`, locales);
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
}

/** Reads one locale file, with English for whatever a partly translated language lacks. */
export function readLocaleFile<N extends Namespace>(language: string, name: N): Resources[N] {
  const base = readTranslatedKeys(isPartlyTranslated(language) ? 'en' : language, name);
  return createI18n({ [language]: { [name]: base } })
    .addResourceBundle(language, name, readTranslatedKeys(language, name), true, true)
    .getResourceBundle(language, name);
}

/** Creates a value for each language. */
export const byLanguage = <T>(create: (language: TranslatedLanguageId) => T) =>
  Object.fromEntries(translatedLanguageIds.map((id) => [id, create(id)])) as Record<TranslatedLanguageId, T>;
