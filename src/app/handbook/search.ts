import { eventsOf } from './links.ts';
import { type PageId, pages } from './pages.ts';

/** Returns one part of a page in the reader's language. */
export type PageText = (page: PageId, part: 'title' | 'body' | 'today') => string;

/** A matching page and the sentence that contains the most search terms. */
export interface Hit {
  readonly id: PageId;
  readonly sentence: string;
}

/** Lowercases text and removes accents, soft hyphens and punctuation. */
const plain = (text: string): string =>
  text
    .toLowerCase()
    .normalize('NFD')
    .replace(/\p{M}|\u00ad/gu, '')
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim();

/**
 * Returns the pages that contain every search term. Title matches rank first, followed by pages that define
 * the term in bold.
 */
export function search(wanted: string, textOf: PageText): readonly Hit[] {
  // Strip a trailing "s" so that a plural matches its singular.
  const phrase = plain(wanted).replace(/(?<=\p{L}{2}[^s ])s$/u, '');
  const words = phrase.split(' ');
  const countIn = (text: string) => words.filter((word) => text.includes(word)).length;
  const isIt = (name: string) => name === phrase || name === `${phrase}s`;
  const hits = pages.flatMap(({ id }) => {
    const title = plain(textOf(id, 'title'));
    const text = `${textOf(id, 'body')}\n${textOf(id, 'today')}`;
    const terms = [...(text.match(/\*\*[^*]+\*\*/g) ?? []), ...eventsOf(id)].map(plain);
    // Also search without hyphens so that "standalone" matches "stand-alone".
    const all = [title, plain(text), plain(text.replaceAll('-', '')), ...terms].join(' ');
    if (countIn(all) < words.length) return [];
    const ranks = [
      isIt(title),
      terms.some(isIt),
      countIn(title) === words.length,
      terms.some((term) => term.includes(phrase)),
      all.includes(phrase),
      true,
    ];
    const [sentence = ''] = sentencesOf(text).toSorted((a, b) => countIn(plain(b)) - countIn(plain(a)));
    return [{ id, sentence, rank: ranks.indexOf(true) }];
  });
  return hits.toSorted((a, b) => a.rank - b.rank);
}

function sentencesOf(text: string): readonly string[] {
  return text
    .replace(/[*`]|^[-| ]+/gm, '')
    .replaceAll(' | ', ' · ')
    .split(/\n+|(?<=\.) /);
}
