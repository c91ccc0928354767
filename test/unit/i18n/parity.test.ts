import { describe, expect, it } from 'vitest';
import { type Language, languages, type Namespace } from '#i18n';
import { textFiles, textFolders, textsOf } from '../../support/texts.ts';

const spoken = languages.filter(({ isForTests }) => !isForTests);
const files = textFiles('en');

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
function wantedOf(english: ReadonlyMap<string, string>, tag: string): ReadonlyMap<string, string> {
  const forms = new Intl.PluralRules(tag).resolvedOptions().pluralCategories;
  const wanted = new Map<string, string>();
  for (const [key, text] of english) {
    const [, base, form] = /^(.*)_(one|other)$/.exec(key) ?? [];
    if (base === undefined || !english.has(`${base}_one`)) wanted.set(key, text);
    else if (form === 'other')
      for (const each of forms) wanted.set(`${base}_${each}`, english.get(`${base}_${each}`) ?? text);
  }
  return wanted;
}

/** Compares a translation file with the English file and returns one message per problem. */
function faultsOf(own: object, english: object, tag: string): readonly string[] {
  const texts = flatten(own);
  const wanted = wantedOf(flatten(english), tag);
  const faults = [...texts.keys()].filter((key) => !wanted.has(key)).map((key) => `unexpected key ${key}`);
  for (const [key, model] of wanted) {
    const text = texts.get(key);
    if (text === undefined) faults.push(`${key} is missing`);
    else if (text.trim() === '') faults.push(`${key} is empty`);
    else if (placeholders(text) !== placeholders(model)) faults.push(`${key} has mismatched placeholders`);
  }
  return faults;
}

describe('languages', () => {
  it('each have an entry in languages.ts and a folder in locales', () => {
    expect(textFolders).toEqual(spoken.map(({ id }) => id).sort());
  });

  it.each(spoken)('$id matches its primary language subtag', ({ id, tag }) => {
    expect(tag.split('-')[0]).toBe(id);
  });
});

describe.each(spoken)('translations for $id', ({ id, tag }: Language) => {
  it('are in the same files as the English ones', () => {
    expect(textFiles(id)).toEqual(files);
  });

  it.each(files)(`${id}/%s has the same keys and placeholders as the English file`, (file) => {
    const name = file.replace(/\.json$/, '') as Namespace;
    const faults = faultsOf(textsOf(id, name), textsOf('en', name), tag);
    expect(faults.map((fault) => `${id}/${file}: ${fault}`)).toEqual([]);
  });
});

describe('translation check', () => {
  const english = {
    title: 'Title of {{name}}',
    rack: { units_one: '{{count}} unit', units_other: '{{count}} units' },
  };

  it('reports every invalid key', () => {
    const own = { titel: 'Titel', rack: { units_one: ' ', units_other: '{{number}} Einheiten' } };
    expect(faultsOf(own, english, 'de')).toEqual([
      'unexpected key titel',
      'title is missing',
      'rack.units_one is empty',
      'rack.units_other has mismatched placeholders',
    ]);
  });

  it("requires the target language's plural forms", () => {
    const title = 'Tytuł {{name}}';
    const forms = { units_one: '{{count}} jednostka', units_few: '{{count}} jednostki' };
    expect(faultsOf({ title, rack: forms }, english, 'pl')).toEqual([
      'rack.units_many is missing',
      'rack.units_other is missing',
    ]);
    expect(faultsOf({ title, rack: { units_other: '{{count}}' } }, english, 'ja')).toEqual([]);
  });

  it('finds the translation files', () => {
    expect(files.length).toBeGreaterThanOrEqual(12);
    expect(flatten(textsOf('en', 'ui')).size).toBeGreaterThan(40);
  });
});
