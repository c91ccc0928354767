import i18next, { type i18n as I18n, type TFunction } from 'i18next';
import { getLanguageById, isPartlyTranslated, type Language, type LanguageId } from './languages.ts';
import { listNamespaces, loadNamespace } from './load-language.ts';
import type { MessageTree, Namespace, Resources } from './resources.ts';
import { withTextCache } from './text-cache.ts';
import type { TranslationPart } from './translation-parts.ts';

declare module 'i18next' {
  interface CustomTypeOptions {
    defaultNS: 'common';
    resources: Resources;
    returnNull: false;
  }
}

/** The shared i18next instance. The app passes it to react-i18next's `setI18n` before the first render. */
export const i18n: I18n = i18next;

/** The parts that a language change loads. */
const requiredParts = new Set<TranslationPart>(['startup']);
let current: LanguageId = 'en';
/** The language that becomes current when its translations have loaded. */
let requested: LanguageId = 'en';
let bundleCount = 0;

/** Loads text that does not come from the locale files. */
type ContentLoader = (language: LanguageId) => Promise<void>;
let loadContent: ContentLoader | undefined;

/**
 * Initializes i18next and loads the title screen's translations. Await this once before rendering, or raw
 * keys will appear. Every language change, including this first one, also waits for `contentLoader`.
 */
export async function initI18n(language: LanguageId, contentLoader?: ContentLoader): Promise<void> {
  loadContent = contentLoader;
  await i18next.init({
    lng: getLanguageById(language).tag,
    fallbackLng: 'en',
    load: 'currentOnly',
    defaultNS: 'common',
    ns: [],
    resources: {},
    returnNull: false,
    // These are the defaults. Stating them stops i18next from checking whether each key is a sentence.
    nsSeparator: ':',
    keySeparator: '.',
    interpolation: { escapeValue: false },
  });
  await setLanguage(language);
}

/** Loads translations, by default all that a learner needs. Any later language change loads them too. */
export async function loadTranslations(
  parts: readonly TranslationPart[] = ['game', 'handbook'],
): Promise<void> {
  for (const part of parts) requiredParts.add(part);
  await Promise.all([current, requested].map(addRequiredNamespaces));
}

/** Starts downloading a part before the language is set. `loadTranslations` reports any error. */
export function prefetchTranslations(language: LanguageId, part: TranslationPart): void {
  for (const namespace of listNamespaces(part)) loadNamespace(language, namespace).catch(() => {});
}

/** Loads a language's translations and switches to it. If calls overlap, the last one wins. */
export async function setLanguage(language: LanguageId): Promise<void> {
  requested = language;
  await Promise.all([addRequiredNamespaces(language), loadContent?.(language)]);
  if (language !== requested) return;
  current = language;
  const { tag, dir } = getLanguageById(language);
  await i18next.changeLanguage(tag);
  // There is no document in Node or in unit tests.
  if (typeof document === 'undefined') return;
  document.documentElement.lang = tag;
  document.documentElement.dir = dir;
}

export function currentLanguage(): Language {
  return getLanguageById(current);
}

/** Calls `listener` when the language changes or translations are added. Returns an unsubscribe function. */
export function onLanguageChange(listener: () => void): () => void {
  i18next.on('languageChanged', listener);
  i18next.store?.on('added', listener);
  return () => {
    i18next.off('languageChanged', listener);
    i18next.store?.off('added', listener);
  };
}

/**
 * Translates a key outside React, for example in canvas code: `t('ui:button.ok')`. Components should use
 * `useTranslation`, which re-renders them when the language changes.
 */
export const t: TFunction<readonly ['common', ...Exclude<Namespace, 'common'>[]]> = withTextCache(
  i18next.t as never,
  () => `${i18next.language}/${bundleCount}`,
) as never;

async function addRequiredNamespaces(language: LanguageId): Promise<void> {
  const namespaces = [...requiredParts].flatMap(listNamespaces);
  await Promise.all(namespaces.map((namespace) => addNamespace(language, namespace)));
}

/** Adds a namespace. Only a partly translated language downloads the English text as well. */
async function addNamespace(language: LanguageId, namespace: string): Promise<void> {
  const { tag } = getLanguageById(language);
  if (i18next.hasResourceBundle(tag, namespace)) return;
  const isPartial = isPartlyTranslated(language);
  const [messages] = await Promise.all([
    loadNamespace(language, namespace),
    isPartial && addNamespace('en', namespace),
  ]);
  if (i18next.hasResourceBundle(tag, namespace)) return;
  bundleCount += 1;
  if (isPartial) addPartialBundle(i18next, tag, namespace, messages);
  else i18next.addResourceBundle(tag, namespace, messages, false, false, { skipCopy: true });
}

/** Fills a translation's gaps with English, for code such as the glossary that reads a whole bundle. */
export function addPartialBundle(
  instance: I18n,
  tag: string,
  namespace: string,
  messages: MessageTree,
): void {
  const english = instance.getResourceBundle('en', namespace);
  instance.addResourceBundle(tag, namespace, english, false, false, { silent: true });
  instance.addResourceBundle(tag, namespace, messages, true, true);
}
