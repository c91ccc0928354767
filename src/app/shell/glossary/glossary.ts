import type { Resources } from '#i18n';

export type GlossaryMessages = Resources['glossary'];

export type GlossarySectionId = keyof GlossaryMessages['section'];

export interface GlossaryTerm {
  readonly id: string;
  readonly section: GlossarySectionId;
  readonly name: string;
  readonly definition: string;
  /** The spellings that are marked in text. A term that is also an everyday word, such as "run", has none. */
  readonly forms: readonly string[];
}

/** The glossary in one language. See `docs/developers/handbook.md` for the syntax of forms. */
export interface Glossary {
  readonly sections: readonly GlossarySectionId[];
  readonly terms: readonly GlossaryTerm[];
  /** The inflectional endings that each word of a form can take. */
  readonly endings: readonly string[];
  /** Names and phrases that contain a term but do not refer to it. */
  readonly ignored: readonly string[];
}

type TermMessages = Readonly<Record<string, { name: string; definition: string; forms?: string }>>;

const splitList = (list: string | undefined): readonly string[] => list?.split(', ') ?? [];

/** Builds the glossary from the contents of a `glossary.json`. */
export function createGlossary(messages: GlossaryMessages): Glossary {
  const sections = Object.entries(messages.term) as [GlossarySectionId, TermMessages][];
  return {
    sections: sections.map(([section]) => section),
    terms: sections.flatMap(([section, terms]) =>
      Object.entries(terms).map(([id, term]) => ({ ...term, id, section, forms: splitList(term.forms) })),
    ),
    endings: splitList(messages.endings),
    ignored: splitList(messages.ignored),
  };
}

/** Returns a section's terms in the alphabetical order of a language. */
export function listSectionTerms(
  { terms }: Glossary,
  section: GlossarySectionId,
  languageTag: string,
): readonly GlossaryTerm[] {
  return terms
    .filter((term) => term.section === section)
    .toSorted((a, b) => a.name.localeCompare(b.name, languageTag));
}
