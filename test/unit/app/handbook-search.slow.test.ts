import { describe, expect, it } from 'vitest';
import type { Namespace, Translate } from '#i18n';
import { translatedLanguageIds } from '#i18n/languages';
import { toTranslationKey, windowsErrorCodes } from '#prompt';
import { listEventEntries, listReferenceEntries } from '../../../src/app/handbook/reference-entries.ts';
import { buildSearchIndex, searchHandbook } from '../../../src/app/handbook/search.ts';
import { routineEventDefinitions } from '../../../src/domain/records/routine-events.ts';
import { windowsEventCatalog } from '../../../src/domain/records/windows-event-catalog.ts';
import { programTable } from '../../../src/prompt/programs/registry.ts';
import { byLanguage, listLocaleFiles, readLocaleFile } from '../../support/locale-files.ts';
import { englishSearchTerms, englishSymptoms, germanSearchTerms, germanSymptoms } from './handbook-terms.ts';

/** Creates a translator that throws if a key is missing and has no default value. */
function createTranslator(language: string): Translate {
  const names = listLocaleFiles(language).map((file) => file.replace('.json', '') as Namespace);
  const bundle = Object.fromEntries(names.map((name) => [name, readLocaleFile(language, name)]));
  return (key, { defaultValue, ...params }) => {
    const text =
      key.split(/[:.]/).reduce<unknown>((tree, step) => Object(tree)[step], bundle) ?? defaultValue;
    if (typeof text !== 'string') throw new Error(`${key} is missing`);
    return text.replaceAll(/\{\{(\w+)\}\}/g, (placeholder, name) => String(params[name] ?? placeholder));
  };
}

const translators = byLanguage(createTranslator);
const indexes = byLanguage((language) => buildSearchIndex(translators[language]));
type Language = keyof typeof indexes;
const find = (query: string, language: Language = 'en') => searchHandbook(query, indexes[language]);

/** Returns the terms whose expected page is not the first search result. */
const findMisrankedTerms = (terms: typeof germanSearchTerms, language: Language = 'en') =>
  Object.entries(terms).flatMap(([page, list]) =>
    list.split(', ').flatMap((term) => {
      const first = find(term, language)[0]?.id;
      return first === page ? [] : [`${term}: ${first}`];
    }),
  );

describe('handbook search', () => {
  it.each(['HBA', 'LUN'])('does not find %s inside longer German words', (term) => {
    const sentences = find(term, 'de').map(({ sentence }) => sentence);
    expect(sentences.filter((sentence) => !sentence.includes(term))).toEqual([]);
  });

  it.each(Object.entries(englishSearchTerms))(
    'ranks the correct page first for each term from %s',
    (_, terms) => {
      expect(findMisrankedTerms(terms)).toEqual([]);
    },
  );

  it('ranks the correct page first for each German term', () => {
    expect(findMisrankedTerms(germanSearchTerms, 'de')).toEqual([]);
  });

  it('ranks the correct guide first for each symptom', () => {
    expect([...findMisrankedTerms(englishSymptoms), ...findMisrankedTerms(germanSymptoms, 'de')]).toEqual([]);
  });

  it('finds events by ID and ignores accents and soft hyphens', () => {
    expect(find('1135')[0]?.id).toBe('regroup');
    expect(find('event ID 1135')[0]?.id).toBe('regroup');
    expect(find('abhangigkeit', 'de')[0]?.id).toBe('dependency');
    expect(find('Hauptknotensatz', 'de').map(({ id }) => id)).toContain('quorum');
  });

  it('requires all search terms and shows the matching sentence', () => {
    expect(find('quorum banana')).toEqual([]);
    expect(find('?')).toEqual([]);
    expect(find('brain split')[0]?.sentence).toMatch(/^This prevents a split-brain condition,/);
  });

  it('labels a command as modern only if it belongs to current versions', () => {
    const hits = find('Get-ClusterLog');
    expect(hits.filter(({ isModern }) => isModern)).toHaveLength(2);
    // The PowerShell page describes the simulated cmdlet.
    expect(hits.filter(({ isModern }) => !isModern)).toMatchObject([{ id: 'powershell' }]);
    expect(find('w32tm').filter(({ isModern }) => isModern)).toEqual([]);
  });
});

describe.each(translatedLanguageIds)('the handbook index in %s', (language) => {
  const translate = translators[language];

  it('leads from every event ID to a page that explains the event', () => {
    for (const { source, eventId } of [
      ...Object.values(windowsEventCatalog).flat(),
      ...routineEventDefinitions,
    ]) {
      const meaning = translate(`event-reference:meaning.${source} ${eventId}`, {});
      const entries = find(String(eventId), language).flatMap(({ id }) => listEventEntries(id, translate));
      expect(
        entries.filter(({ text }) => text.includes(meaning)),
        `${source} ${eventId}`,
      ).toHaveLength(1);
    }
  });

  it('leads from every command and alias to its description', () => {
    for (const [name, { summary, aliases = [] }] of Object.entries(programTable))
      for (const query of [name, ...aliases])
        expect(find(query, language).find(({ id }) => id === 'commands')?.sentence, query).toContain(
          translate(toTranslationKey(summary), {}),
        );
  });

  it('leads from every error code to its message', () => {
    for (const code of windowsErrorCodes)
      for (const query of [String(code), `0x${code.toString(16)}`])
        expect(find(query, language).find(({ id }) => id === 'error-codes')?.sentence, query).toContain(
          translate(`consoles-prompt:line.error.e${code}`, {}),
        );
  });

  it('includes the syntax of commands', () => {
    expect(find('/listnetpri', language).map(({ id }) => id)).toContain('commands');
    expect(JSON.stringify(listReferenceEntries('commands', translate))).not.toContain('{{');
  });
});
