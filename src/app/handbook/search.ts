import { normalizeText } from '../shell/normalize-text.ts';
import { listWindowsEventsForPage } from './links.ts';
import { handbookPages, type PageId } from './pages.ts';

/** Returns one part of a page in the reader's language. */
export type PageTextLookup = (page: PageId, part: 'title' | 'body' | 'today') => string;

/** A matching page and the sentence that contains the most search terms. */
export interface SearchHit {
  readonly id: PageId;
  readonly sentence: string;
}

/**
 * Returns the pages that contain every search term. Title matches rank first, followed by pages that define
 * the term in bold.
 */
export function searchHandbook(query: string, textOf: PageTextLookup): readonly SearchHit[] {
  // Strip a trailing "s" so that a plural matches its singular.
  const phrase = normalizeText(query).replace(/(?<=\p{L}{2}[^s ])s$/u, '');
  const words = phrase.split(' ');
  const countIn = (text: string) => words.filter((word) => text.includes(word)).length;
  const isExactMatch = (name: string) => name === phrase || name === `${phrase}s`;
  const hits = handbookPages.flatMap(({ id }) => {
    const title = normalizeText(textOf(id, 'title'));
    const text = `${textOf(id, 'body')}\n${textOf(id, 'today')}`;
    const terms = [...(text.match(/\*\*[^*]+\*\*/g) ?? []), ...listWindowsEventsForPage(id)].map(
      normalizeText,
    );
    // Also search without hyphens so that "standalone" matches "stand-alone".
    const all = [title, normalizeText(text), normalizeText(text.replaceAll('-', '')), ...terms].join(' ');
    if (countIn(all) < words.length) return [];
    const ranks = [
      isExactMatch(title),
      terms.some(isExactMatch),
      countIn(title) === words.length,
      terms.some((term) => term.includes(phrase)),
      all.includes(phrase),
      true,
    ];
    const [sentence = ''] = splitSentences(text).toSorted(
      (a, b) => countIn(normalizeText(b)) - countIn(normalizeText(a)),
    );
    return [{ id, sentence, rank: ranks.indexOf(true) }];
  });
  return hits.toSorted((a, b) => a.rank - b.rank);
}

function splitSentences(text: string): readonly string[] {
  return text
    .replace(/[*`]|^[-| ]+/gm, '')
    .replaceAll(' | ', ' · ')
    .split(/\n+|(?<=\.) /);
}
