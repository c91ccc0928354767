import type { Translate } from '#i18n';
import { normalizeText } from '../shell/normalize-text.ts';
import { handbookPages, type PageId } from './pages.ts';
import {
  listEventEntries,
  listReferenceEntries,
  listSymptoms,
  type ReferenceEntry,
} from './reference-entries.ts';

/** A matching page and the sentence that contains the most search terms. */
export interface SearchHit {
  readonly id: PageId;
  readonly sentence: string;
  /** Whether the sentence describes current product versions instead of the simulated ones. */
  readonly isModern: boolean;
  /** The heading of the reference entry that is quoted, at which the page opens. */
  readonly entry?: string | undefined;
}

/** A sentence or reference entry that a result can quote. `text` and `names` are normalized. */
interface Passage extends Pick<SearchHit, 'sentence' | 'isModern'> {
  readonly text: string;
  readonly names: readonly string[];
  readonly reference?: ReferenceEntry;
}

interface IndexedPage {
  readonly id: PageId;
  readonly title: string;
  /** The terms that the page defines in bold. */
  readonly terms: readonly string[];
  /** The title and prose. */
  readonly text: string;
  readonly sentences: readonly Passage[];
  readonly entries: readonly Passage[];
  readonly symptoms: readonly Passage[];
}

/** The handbook's searchable text in one language. */
export interface SearchIndex {
  readonly pages: readonly IndexedPage[];
  /** Words that do not identify a topic, such as articles, auxiliary verbs and negations. */
  readonly fillers: ReadonlySet<string>;
}

/** The kinds of match, best first. */
const matchOrder = [
  'exactTitle',
  'exactTerm',
  'entryName',
  'symptom',
  'title',
  'term',
  'phrase',
  'words',
  'entryText',
] as const;

/** Indexes every page, together with its events, commands, error codes and symptoms. */
export function buildSearchIndex(translate: Translate): SearchIndex {
  const pages = handbookPages.map(({ id }): IndexedPage => {
    const [title = '', body = '', today = ''] = ['title', 'body', 'today'].map((part) =>
      translate(`handbook:page.${id}.${part}`, {}),
    );
    const prose = `${body}\n${today}`;
    // Also index the text without hyphens so that "standalone" matches "stand-alone".
    const spellings = `${prose} ${prose.replaceAll('-', '')}`;
    const entries = [...listEventEntries(id, translate), ...listReferenceEntries(id, translate)];
    return {
      id,
      title: normalizeText(title),
      terms: (spellings.match(/\*\*[^*]+\*\*/g) ?? []).map(normalizeText),
      text: normalizeText(`${title} ${spellings}`),
      sentences: [...toPassages(splitSentences(body), false), ...toPassages(splitSentences(today), true)],
      entries: entries.map(toEntryPassage),
      symptoms: toPassages(listSymptoms(id, translate), false),
    };
  });
  return { pages, fillers: new Set(normalizeText(translate('handbook:searchFillers', {})).split(' ')) };
}

/** Searches the handbook. If the query names an error code or an event ID, its entry comes first. */
export function searchHandbook(query: string, index: SearchIndex): readonly SearchHit[] {
  const codes = findCodeEntries(query, index.pages);
  const others = searchText(query, index).filter(({ id }) => codes.every((hit) => hit.id !== id));
  return [...codes, ...others];
}

/** Matches "event ID 5", "System error 5 has occurred", "Fehlercode: 5" and a negative number on its own. */
const CODE_IN_QUERY =
  /(?:(?<event>event|ereignis)(?:[ -]?id)?|error|fehler|code|status|^\s*(?=-))[\s:#]*(?<code>-?\d\w*)/i;

/** Events, Windows errors and database errors share numbers, so the preceding word and the sign decide. */
function findCodeEntries(query: string, pages: readonly IndexedPage[]): readonly SearchHit[] {
  const { event, code = '' } = CODE_IN_QUERY.exec(query)?.groups ?? {};
  const kind = event === undefined ? 'error' : 'event';
  return pages.flatMap(({ id, entries }) => {
    const found = entries.find(
      ({ reference }) => reference?.kind === kind && reference.names.includes(code.toLowerCase()),
    );
    return found === undefined ? [] : toHit(id, found);
  });
}

const toHit = (id: PageId, passage: Passage | undefined): SearchHit => ({
  id,
  sentence: passage?.sentence ?? '',
  isModern: passage?.isModern ?? false,
  entry: passage?.reference?.heading,
});

/**
 * Returns the pages that contain every search term, and the guides for a described symptom. If there are none,
 * the search is repeated without filler words, and then with most of a symptom's words instead of all.
 */
function searchText(query: string, { pages, fillers }: SearchIndex): readonly SearchHit[] {
  const keywords = normalizeText(query.replace(/\p{L}+n['’]t\b|['’](s|re|ve|ll)\b/giu, ' '))
    .split(' ')
    .filter((word) => word !== '' && !fillers.has(word));
  const attempts = [
    { phrase: normalizeText(query), share: 1 },
    { phrase: keywords.join(' '), share: 1 },
    { phrase: keywords.join(' '), share: 0.6 },
  ];
  // In "event 1069" or "error 5", only the number identifies the topic.
  const isNumber = keywords.length === 1 && /^\d/.test(keywords.join());
  for (const { phrase, share } of attempts.slice(isNumber ? 1 : 0)) {
    if (phrase === '') break;
    const hits = pages.flatMap((page) => matchPage(page, phrase, findSymptom(page, keywords, share)) ?? []);
    if (hits.length > 0) return hits.toSorted((a, b) => a.rank - b.rank).map(({ hit }) => hit);
  }
  return [];
}

function matchPage(page: IndexedPage, typed: string, symptom: SymptomMatch | null) {
  // Strip a trailing "s" so that a plural matches its singular.
  const phrase = typed.replace(/(?<=\p{L}{2}[^s ])s$/u, '');
  const words = phrase.split(' ');
  const hasAllWords = (text: string) => countMatches(text, words) === words.length;
  const isExact = (name: string) => name === phrase || name === `${phrase}s`;
  const named = page.entries.find(({ names }) => names.includes(typed));
  const entry = named ?? page.entries.find(({ text }) => hasAllWords(text));
  const isInProse = hasAllWords(page.text);
  const matches = {
    exactTitle: isExact(page.title),
    exactTerm: page.terms.some(isExact),
    entryName: named !== undefined,
    symptom: symptom !== null,
    title: hasAllWords(page.title),
    term: isInProse && page.terms.some((term) => term.includes(phrase)),
    phrase: isInProse && page.text.includes(phrase),
    words: isInProse,
    entryText: entry !== undefined,
  };
  const kind = matchOrder.find((one) => matches[one]);
  if (kind === undefined) return null;
  const quoted = kind === 'symptom' ? symptom?.passage : named;
  const passage = quoted ?? (isInProse ? bestPassage(page.sentences, words) : entry);
  const rank = matchOrder.indexOf(kind) + (kind === 'symptom' ? (symptom?.distance ?? 0) : 0);
  return { hit: toHit(page.id, passage), rank };
}

interface SymptomMatch {
  readonly passage: Passage | undefined;
  /** Orders the matching guides. It is below 1, and lower if the title or a single symptom has more keywords. */
  readonly distance: number;
}

/** Matches a guide whose title and symptoms contain at least two keywords and the given share of them. */
function findSymptom(page: IndexedPage, keywords: readonly string[], share: number): SymptomMatch | null {
  if (page.symptoms.length === 0) return null;
  // Dropping common English and German endings lets "joining" match "join".
  const stems = keywords.map((word) => word.replace(/(?<=\p{L}{4})(ing|ed|es|en|et|s|e)$/u, ''));
  const found = countMatches([page.title, ...page.symptoms.map(({ text }) => text)].join(' '), stems);
  if (found < Math.max(2, stems.length * share)) return null;
  const passage = bestPassage(page.symptoms, stems);
  const score = found + countMatches(page.title, stems) + countMatches(passage?.text ?? '', stems);
  return { passage, distance: 1 / score };
}

/** Counts the words that occur in the text. */
function countMatches(text: string, words: readonly string[]): number {
  const padded = ` ${text} `;
  return words.filter((word) => padded.includes(withWordBoundaries(word))).length;
}

/** A number must match a whole word, and a short word such as LUN the start of one. Others match anywhere. */
function withWordBoundaries(word: string): string {
  if (/^\d+$/.test(word)) return ` ${word} `;
  return word.length <= 3 ? ` ${word}` : word;
}

function bestPassage(passages: readonly Passage[], words: readonly string[]): Passage | undefined {
  return passages.toSorted((a, b) => countMatches(b.text, words) - countMatches(a.text, words))[0];
}

function toEntryPassage(reference: ReferenceEntry): Passage {
  const { names, heading, text, syntax = '' } = reference;
  return {
    sentence: `${heading} · ${text}`,
    isModern: false,
    text: normalizeText(`${heading} ${text} ${syntax}`),
    names: names.map(normalizeText),
    reference,
  };
}

function toPassages(sentences: readonly string[], isModern: boolean): readonly Passage[] {
  return sentences.map((sentence) => ({ sentence, isModern, text: normalizeText(sentence), names: [] }));
}

function splitSentences(text: string): readonly string[] {
  return text
    .replace(/[*`]|^(?:[-|# ]+|\d+\. )/gm, '')
    .replaceAll(' | ', ' · ')
    .split(/\n+|(?<=\.) /);
}
