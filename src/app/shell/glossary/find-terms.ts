import { maskCodeSpans } from '#kernel';
import type { Glossary, GlossaryTerm } from './glossary.ts';

/** An occurrence of a term, from `start` up to but not including `end`. */
export interface TermMatch {
  readonly term: GlossaryTerm;
  readonly start: number;
  readonly end: number;
}

interface Matcher {
  /** Has one capture group per entry of `forms`. */
  readonly pattern: RegExp;
  /** An ignored phrase has no term. */
  readonly forms: readonly { readonly form: string; readonly term: GlossaryTerm | null }[];
}

/** Matches an unmarked command: a program name with its switches and any `cluster.exe` object before them. */
const COMMAND =
  /\b(?:cluster(?: \S+)? (?:res(?:ource)?|group|node|net(?:work)?)(?: "[^"]*"| \S+)?|[\w.]+)(?: \/\S+)+/g;

// A term does not start or end inside a word, a path, a file name or a host name.
const WORD_START = String.raw`(?<![\p{L}\d\u00ad\\/.@_])`;
const WORD_END = String.raw`(?![\p{L}\d\u00ad\\@_=]|\.\p{L})`;

const matchers = new WeakMap<Glossary, Matcher>();

/** Returns the first occurrence of each term, in text order. Of two overlapping forms, the longer one wins. */
export function findGlossaryTerms(text: string, glossary: Glossary): readonly TermMatch[] {
  const matcher = matchers.get(glossary) ?? createMatcher(glossary);
  matchers.set(glossary, matcher);
  const prose = maskCodeSpans(text).replace(COMMAND, (command) => '_'.repeat(command.length));
  const found = new Map<GlossaryTerm, TermMatch>();
  for (const match of prose.matchAll(matcher.pattern)) {
    const { form = '', term = null } = matcher.forms[match.indexOf(match[0], 1) - 1] ?? {};
    const start = match.index;
    const end = start + match[0].length;
    if (term === null || found.has(term)) continue;
    if (/^\p{Ll}/u.test(form) && isPartOfName(prose, start, end)) continue;
    found.set(term, { term, start, end });
  }
  return [...found.values()];
}

/** Whether a word that is normally lowercase is capitalized for a reason other than starting a sentence. */
function isPartOfName(text: string, start: number, end: number): boolean {
  if (!/\p{Lu}/u.test(text.charAt(start))) return false;
  const startsSentence = /(?:^|[.:!?”“] )$/.test(text.slice(0, start));
  return !startsSentence || /^ \p{Lu}\p{Ll}/u.test(text.slice(end));
}

function createMatcher({ terms, endings, ignored }: Glossary): Matcher {
  const forms = [
    ...terms.flatMap((term) => term.forms.map((form) => ({ form, term }))),
    ...ignored.map((form) => ({ form, term: null })),
  ].toSorted((a, b) => b.form.length - a.form.length);
  const ending = `(?:${endings.map(escapeRegExp).join('|')})?`;
  const groups = forms.map(({ form }) => `(${compileForm(form, ending)})`);
  return { forms, pattern: new RegExp(`${WORD_START}(?:${groups.join('|')})${WORD_END}`, 'gu') };
}

function compileForm(form: string, ending: string): string {
  return form
    .split(' ')
    .map((word) => {
      // An abbreviation can be numbered or lettered, as in HBA1 and PDU-A.
      const suffix = /^[A-Z-]+$/.test(word) ? String.raw`(?:s|\d+|-[A-Z])?` : ending;
      return escapeRegExp(word).replaceAll('*', String.raw`[\p{L}\u00ad]*`) + suffix;
    })
    .join(String.raw`\s`)
    .replace(/^\p{Ll}/u, (letter) => `[${letter}${letter.toUpperCase()}]`);
}

/** Escapes everything except the `*` wildcard. */
const escapeRegExp = (text: string): string => text.replace(/[.+?^${}()|[\]\\/]/g, '\\$&');
