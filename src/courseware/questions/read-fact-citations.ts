import type { FactCitation } from '#exam';
import { allFacts } from '../facts/fact-catalog.ts';
import { formatShortCitation } from '../facts/public-sources.ts';

/** Returns the facts that have a public source, by ID, in the form that the answer review shows. */
export const readFactCitations = (): Readonly<Record<string, FactCitation>> =>
  Object.fromEntries(
    Object.entries(allFacts)
      .filter(([, { sources }]) => sources.length > 0)
      .map(([id, { statement, note, sources }]) => [
        id,
        {
          statement: [statement, note].filter(Boolean).join(' '),
          sources: sources.map(formatShortCitation),
        },
      ]),
  );
