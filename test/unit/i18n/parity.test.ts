import { describe, expect, it } from 'vitest';
import { type Language, languages, type Namespace } from '#i18n';
import { isPartlyTranslated } from '#i18n/languages';
import {
  listLocaleFiles,
  localeFolders,
  readLocaleFile,
  readTranslatedKeys,
} from '../../support/locale-files.ts';

const realLanguages = languages.filter(({ isForTests }) => !isForTests);
const files = listLocaleFiles('en');

/** Flattens a translation file into a map from dotted keys to strings. */
function flatten(tree: object, prefix = ''): Map<string, string> {
  const out = new Map<string, string>();
  for (const [key, value] of Object.entries(tree)) {
    if (typeof value === 'string') out.set(prefix + key, value);
    else for (const [inner, text] of flatten(value, `${prefix}${key}.`)) out.set(inner, text);
  }
  return out;
}

function placeholders(text: string): string {
  return [...text.matchAll(/\{\{\s*([\w.]+)[^}]*\}\}|<\/?(\w+)\s*\/?>/g)]
    .map((match) => match[0])
    .sort()
    .join(' ');
}

/**
 * Maps each required key to its English text. Plurals require one key for each plural form in the language.
 */
function getRequiredStrings(english: ReadonlyMap<string, string>, tag: string): ReadonlyMap<string, string> {
  const forms = new Intl.PluralRules(tag).resolvedOptions().pluralCategories;
  const required = new Map<string, string>();
  for (const [key, text] of english) {
    const [, base, form] = /^(.*)_(one|other)$/.exec(key) ?? [];
    if (base === undefined || !english.has(`${base}_one`)) required.set(key, text);
    else if (form === 'other')
      for (const each of forms) required.set(`${base}_${each}`, english.get(`${base}_${each}`) ?? text);
  }
  return required;
}

/** Compares a translation file with the English file and returns one message per problem. */
function findProblems(
  translation: object,
  english: object,
  tag: string,
  isPartial = false,
): readonly string[] {
  const texts = flatten(translation);
  const required = getRequiredStrings(flatten(english), tag);
  const problems = [...texts.keys()]
    .filter((key) => !required.has(key))
    .map((key) => `unexpected key ${key}`);
  for (const [key, model] of required) {
    const text = texts.get(key);
    // In some languages, the singular also covers 0 or 21, and so needs the count that English can omit.
    const allowed = [model, required.get(key.replace(/_one$/, '_other')) ?? model].map(placeholders);
    if (text === undefined && isPartial) continue;
    if (text === undefined) problems.push(`${key} is missing`);
    else if (text.trim() === '') problems.push(`${key} is empty`);
    else if (!allowed.includes(placeholders(text))) problems.push(`${key} has mismatched placeholders`);
  }
  return problems;
}

describe('languages', () => {
  it('each have an entry in languages.ts and a folder in locales', () => {
    expect(localeFolders).toEqual(realLanguages.map(({ id }) => id).sort());
  });

  it.each(['en', 'de'])('%s must be complete', (id) => {
    expect(isPartlyTranslated(id)).toBe(false);
  });

  it.each(realLanguages)('$id is a language code without a region', ({ id }) => {
    expect(new Intl.Locale(id).language).toBe(id);
  });
});

describe.each(realLanguages)('translations for $id', ({ id, tag }: Language) => {
  it('are in the same files as the English ones', () => {
    const own = listLocaleFiles(id);
    expect(own).toEqual(files.filter((file) => !isPartlyTranslated(id) || own.includes(file)));
  });

  it.each(files)(`${id}/%s has the same keys and placeholders as the English file`, (file) => {
    const name = file.replace(/\.json$/, '') as Namespace;
    const problems = findProblems(
      readTranslatedKeys(id, name),
      readLocaleFile('en', name),
      tag,
      isPartlyTranslated(id),
    );
    expect(problems.map((problem) => `${id}/${file}: ${problem}`)).toEqual([]);
  });
});

describe('translation check', () => {
  const english = {
    title: 'Title of {{name}}',
    rack: { units_one: '{{count}} unit', units_other: '{{count}} units' },
  };

  it('reports every invalid key', () => {
    const translation = { titel: 'Titel', rack: { units_one: ' ', units_other: '{{number}} Einheiten' } };
    expect(findProblems(translation, english, 'de')).toEqual([
      'unexpected key titel',
      'title is missing',
      'rack.units_one is empty',
      'rack.units_other has mismatched placeholders',
    ]);
  });

  it('lets a partial translation omit keys, but checks those that it has', () => {
    expect(findProblems({ titel: 'Titre', title: 'Titre' }, english, 'fr', true)).toEqual([
      'unexpected key titel',
      'title has mismatched placeholders',
    ]);
  });

  it("requires the target language's plural forms", () => {
    const title = 'Tytuł {{name}}';
    const forms = { units_one: '{{count}} jednostka', units_few: '{{count}} jednostki' };
    expect(findProblems({ title, rack: forms }, english, 'pl')).toEqual([
      'rack.units_many is missing',
      'rack.units_other is missing',
    ]);
    expect(findProblems({ title, rack: { units_other: '{{count}}' } }, english, 'ja')).toEqual([]);
  });

  it('allows a singular to show the count', () => {
    const spelledOut = { unit_one: 'One unit', unit_other: '{{count}} units' };
    const translation = { unit_one: '{{count}} eining', unit_other: '{{count}} einingar' };
    expect(findProblems(translation, spelledOut, 'is')).toEqual([]);
  });

  it('finds the translation files', () => {
    expect(files.length).toBeGreaterThanOrEqual(12);
    expect(flatten(readLocaleFile('en', 'ui')).size).toBeGreaterThan(40);
  });
});
