import { findGlossaryTerms } from '../../src/app/shell/glossary/find-terms.ts';
import { createGlossary } from '../../src/app/shell/glossary/glossary.ts';
import { byLanguage, readLocaleFile } from './locale-files.ts';

export const glossaries = byLanguage((language) => createGlossary(readLocaleFile(language, 'glossary')));

export type GlossaryLanguage = keyof typeof glossaries;

/** Returns the IDs of the glossary terms in a text, in the order of their first occurrence. */
export function listTermIds(text: string, language: GlossaryLanguage): readonly string[] {
  return findGlossaryTerms(text, glossaries[language]).map(({ term }) => term.id);
}
