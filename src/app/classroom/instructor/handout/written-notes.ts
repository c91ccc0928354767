import { i18n, type Resources } from '#i18n';

export interface WrittenMistake {
  readonly action: string;
  readonly why: string;
}

/** The notes that were written for a level of the core course, in the interface language. */
export interface WrittenNotes {
  /** The concepts that an instructor needs in order to teach the level. */
  readonly background: string;
  /** The keys are the IDs of the level's faulty runs. */
  readonly mistakes: ReadonlyMap<string, WrittenMistake>;
  readonly questions: readonly { readonly question: string; readonly answer: string }[];
}

interface StoredNotes extends Pick<WrittenNotes, 'background'> {
  readonly mistakes?: Readonly<Record<string, WrittenMistake>>;
  readonly questions: Readonly<Record<string, WrittenNotes['questions'][number]>>;
}

/** Requires the `instructor` part of the translations. */
export function findWrittenNotes(levelId: string): WrittenNotes | null {
  const bundle: Resources['teaching-notes'] = i18n.getResourceBundle(i18n.language, 'teaching-notes');
  // A translation key cannot contain the period in the ID of a year.
  const notes = new Map<string, StoredNotes>(Object.entries(bundle.levels)).get(levelId.replace('.', '-'));
  if (notes === undefined) return null;
  return {
    background: notes.background,
    // Several levels have the same faulty run under the same ID.
    mistakes: new Map(Object.entries({ ...bundle.mistakes, ...notes.mistakes })),
    questions: Object.values(notes.questions),
  };
}
