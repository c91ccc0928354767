import { readdirSync, readFileSync } from 'node:fs';
import type { Namespace, Resources } from '#i18n';
import { type TranslatedLanguageId, translatedLanguageIds } from '#i18n/languages';

const locales = new URL('../../src/i18n/locales/', import.meta.url);

/** The languages that have a locale folder. */
export const localeFolders: readonly string[] = readdirSync(locales).sort();

/** Lists the files in a language's locale folder. */
export function listLocaleFiles(language: string): readonly string[] {
  return readdirSync(new URL(`${language}/`, locales)).sort();
}

/** Reads one locale file. The locale parity test ensures that its keys match the English file. */
export function readLocaleFile<N extends Namespace>(language: string, name: N): Resources[N] {
  return JSON.parse(readFileSync(new URL(`${language}/${name}.json`, locales), 'utf8'));
}

/** Creates a value for each language. */
export const byLanguage = <T>(create: (language: TranslatedLanguageId) => T) =>
  Object.fromEntries(translatedLanguageIds.map((id) => [id, create(id)])) as Record<TranslatedLanguageId, T>;
