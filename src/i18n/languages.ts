interface LanguageDefinition {
  /** The two-letter code used for the folder in `locales` and for each level's `text.<id>.yaml`. */
  readonly id: string;
  /** The BCP 47 tag for `<html lang>`, `Intl` and i18next. It starts with `id`. */
  readonly tag: string;
  /** The language's own name, never translated. */
  readonly nativeName: string;
  readonly dir: 'ltr' | 'rtl';
  /** Number formatting rules, matching those of `Intl`. */
  readonly numbers: {
    readonly decimal: string;
    readonly group: string;
    /** The smallest number that uses a thousands separator. */
    readonly groupsFrom: 1_000 | 10_000;
    readonly percent: string;
  };
}

/** The selectable languages, in menu order. To add one, add an entry here and a folder in `locales`. */
const translatedLanguages = [
  {
    id: 'en',
    tag: 'en',
    nativeName: 'English',
    dir: 'ltr',
    numbers: { decimal: '.', group: ',', groupsFrom: 1_000, percent: '%' },
  },
  {
    id: 'de',
    tag: 'de',
    nativeName: 'Deutsch',
    dir: 'ltr',
    numbers: { decimal: ',', group: '.', groupsFrom: 1_000, percent: '\u00a0%' },
  },
] as const satisfies readonly LanguageDefinition[];

const [english] = translatedLanguages;

/** The ID of a language that has locale files. */
export type TranslatedLanguageId = (typeof translatedLanguages)[number]['id'];

/** Any selectable language. The `pseudo` locale is used to detect clipped and untranslated text. */
export type LanguageId = TranslatedLanguageId | 'pseudo';

export interface Language extends LanguageDefinition {
  readonly id: LanguageId;
  /** Whether the language is available only in tests and development. */
  readonly isForTests: boolean;
}

/** All languages, including the pseudo-locale, in menu order. */
export const languages: readonly Language[] = [
  ...translatedLanguages.map((row) => ({ ...row, isForTests: false })),
  { ...english, id: 'pseudo', tag: 'en-XA', nativeName: '[Þšéûðö]', isForTests: true },
];

export const translatedLanguageIds: readonly TranslatedLanguageId[] = translatedLanguages.map(({ id }) => id);

/** Returns the language with this ID, falling back to English. */
export function getLanguageById(id: string): Language {
  return languages.find((language) => language.id === id) ?? { ...english, isForTests: false };
}

/** Returns the first supported language in a preference list such as `navigator.languages`, or English. */
export function negotiateLanguage(preferredTags: readonly string[]): LanguageId {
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
