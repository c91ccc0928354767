import { normalizeText } from '../normalize-text.ts';
import { findGlossaryTerms } from './find-terms.ts';
import type { Glossary, GlossaryTerm } from './glossary.ts';

/**
 * Returns the terms that a query names. If there are none, returns those with a name that the query begins,
 * and failing that, those that the query mentions, as "what is a LUN" does.
 */
export function searchGlossary(query: string, glossary: Glossary): readonly GlossaryTerm[] {
  const typed = normalizeText(query);
  if (typed.length < 2) return [];
  const withName = (matches: (name: string) => boolean) =>
    glossary.terms.filter((term) => listNames(term).some(matches));
  // Rack labels such as HBA1 are uppercase, but people type them in lowercase.
  const spellings = /\s/.test(query.trim()) ? [query] : [query, query.toUpperCase()];
  const attempts = [
    withName((name) => name === typed),
    withName((name) => name.startsWith(typed)),
    ...spellings.map((text) => findGlossaryTerms(text, glossary).map(({ term }) => term)),
  ];
  return attempts.find((terms) => terms.length > 0) ?? [];
}

/** Lists a term's name with and without its parentheses, the text in the parentheses, and its forms. */
function listNames({ name, forms }: GlossaryTerm): readonly string[] {
  return [name, ...name.split(' ('), ...forms].map(normalizeText);
}
