interface LanguageDefinition {
  /** The ISO 639 code. It names the folder in `locales`, and the language's text in content files. */
  readonly id: string;
  /** The language's own name, never translated. */
  readonly nativeName: string;
  readonly dir: 'ltr' | 'rtl';
}

interface TranslatedLanguage extends LanguageDefinition {
  /**
   * Whether the interface and all built-in levels, modules, tasks and questions must have text in this
   * language. If not, untranslated text appears in English.
   */
  readonly hasAllContent: boolean;
}

/** The only list of languages, in menu order. To add one, add an entry here and a folder in `locales`. */
const translatedLanguages = [
  { id: 'en', nativeName: 'English', dir: 'ltr', hasAllContent: true },
  { id: 'de', nativeName: 'Deutsch', dir: 'ltr', hasAllContent: true },
] as const satisfies readonly TranslatedLanguage[];

const [english] = translatedLanguages;

/** The ID of a language that has locale files. */
export type TranslatedLanguageId = (typeof translatedLanguages)[number]['id'];

/** The ID of a language in which all built-in content is written. */
export type ContentLanguageId = Extract<(typeof translatedLanguages)[number], { hasAllContent: true }>['id'];

/** Any selectable language. The `pseudo` locale is used to detect clipped and untranslated text. */
export type LanguageId = TranslatedLanguageId | 'pseudo';

export interface Language extends LanguageDefinition {
  readonly id: LanguageId;
  /** The BCP 47 tag for `<html lang>`, `Intl` and i18next. It differs from `id` only in the pseudo-locale. */
  readonly tag: string;
  /** Whether the language is available only in tests and development. */
  readonly isForTests: boolean;
}

const toLanguage = (row: (typeof translatedLanguages)[number]): Language => ({
  ...row,
  tag: row.id,
  isForTests: false,
});

/** All languages, including the pseudo-locale, in menu order. */
export const languages: readonly Language[] = [
  ...translatedLanguages.map(toLanguage),
  { id: 'pseudo', tag: 'en-XA', nativeName: '[Þšéûðö]', dir: 'ltr', isForTests: true },
];

export const translatedLanguageIds: readonly TranslatedLanguageId[] = translatedLanguages.map(({ id }) => id);

export const contentLanguageIds: readonly ContentLanguageId[] = translatedLanguages.flatMap((row) =>
  row.hasAllContent ? row.id : [],
);

/** Whether a language can lack text, and therefore needs the English text too. */
export const isPartlyTranslated = (id: string): boolean =>
  translatedLanguages.some((row: TranslatedLanguage) => row.id === id && !row.hasAllContent);

/** Returns the language with this ID, falling back to English. */
export function getLanguageById(id: string): Language {
  return languages.find((language) => language.id === id) ?? toLanguage(english);
}

/** Returns the first supported language in a preference list such as `navigator.languages`, or English. */
export function negotiateLanguage(preferredTags: readonly string[]): TranslatedLanguageId {
  for (const tag of preferredTags) {
    const base = baseOf(tag.toLowerCase());
    const match = translatedLanguageIds.find((id) => id === base);
    if (match !== undefined) return match;
  }
  return english.id;
}

/** Selects the translation for a language tag, falling back to English. */
export function selectTranslation<T>(
  texts: Readonly<Record<string, T | undefined>>,
  tag: string,
): T | undefined {
  return texts[baseOf(tag)] ?? texts[english.id];
}

function baseOf(tag: string): string {
  return tag.split('-')[0] ?? tag;
}
