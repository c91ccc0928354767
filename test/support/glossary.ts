import { findGlossaryTerms } from '../../src/app/shell/glossary/find-terms.ts';
import { createGlossary } from '../../src/app/shell/glossary/glossary.ts';
import { readLocaleFile } from './locale-files.ts';

export const glossaries = {
  en: createGlossary(readLocaleFile('en', 'glossary')),
  de: createGlossary(readLocaleFile('de', 'glossary')),
};

export type GlossaryLanguage = keyof typeof glossaries;

/** Returns the IDs of the glossary terms in a text, in the order of their first occurrence. */
export function listTermIds(text: string, language: GlossaryLanguage): readonly string[] {
  return findGlossaryTerms(text, glossaries[language]).map(({ term }) => term.id);
}
