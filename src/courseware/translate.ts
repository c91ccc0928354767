import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInstance, type i18n as I18n, type Resource } from 'i18next';
import type { Namespace, Translate } from '#i18n';
import { type TranslatedLanguageId, translatedLanguageIds } from '#i18n/languages';
import { productRoot } from './product-root.ts';

/** The installed package has no locale files, so the bundler embeds the program's messages as JSON. */
declare const BUNDLED_MESSAGES: string | undefined;

/** The namespaces that the command line and text exhibits use. */
export const PROGRAM_NAMESPACES: readonly Namespace[] = [
  'cluster-log',
  'coach',
  'commands',
  'common',
  'consoles-prompt',
  'consoles-services',
  'consoles-windows',
  'debrief',
  'event-reference',
  'events',
  'failure-test',
  'handout',
  'hints',
  'incident',
  'level-validation',
  'levels-schema',
  'plan',
  'powershell',
  'prompt-database',
  'prompt-network',
  'prompt-system',
  'proposals',
  'reasons',
  'report',
  'room',
  'timeline',
  'values',
  'windows-events',
  'year',
];

/** Reads namespaces in every language from the locale files. A translation can lack some files. */
export function readMessages(namespaces: readonly Namespace[]): Resource {
  const read = (language: string, namespace: Namespace) => {
    const path = join(productRoot, 'src/i18n/locales', language, `${namespace}.json`);
    return language === 'en' || existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {};
  };
  return Object.fromEntries(
    translatedLanguageIds.map((language) => [
      language,
      Object.fromEntries(namespaces.map((namespace) => [namespace, read(language, namespace)])),
    ]),
  );
}

/** Creates an i18next instance for Node.js. It is ready immediately, because it has all of its messages. */
export function createI18n(resources: Resource): I18n {
  const i18n = createInstance();
  void i18n.init({
    resources,
    fallbackLng: 'en',
    appendNamespaceToMissingKey: true,
    nsSeparator: ':',
    keySeparator: '.',
    interpolation: { escapeValue: false },
  });
  return i18n;
}

let programI18n: I18n | undefined;

/** Returns a `translate` function for the program's messages, which are loaded on first use. */
export const createTranslator =
  (language: TranslatedLanguageId): Translate =>
  (key, params) => {
    programI18n ??= createI18n(
      typeof BUNDLED_MESSAGES === 'string' ? JSON.parse(BUNDLED_MESSAGES) : readMessages(PROGRAM_NAMESPACES),
    );
    return (programI18n.getFixedT(language) as Translate)(key, params);
  };

/** The command line is in English only. */
export const translateEnglish = createTranslator('en');
