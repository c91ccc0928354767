import { formatLanguageName } from '#i18n';
import { type DraftLanguage, type DraftLevelText, textFileOf } from './draft.ts';
import { toValueKey } from './draft-errors.ts';
import { DebouncedTextField } from './fields.tsx';
import { useLevelDraft } from './use-level-draft.ts';

/** Edits one level text in each of the level's languages, side by side. */
export function LevelTextField(props: {
  readonly label: string;
  readonly path: readonly (string | number)[];
  readonly read: (text: DraftLevelText) => string;
  /** Converts the input to the value stored in the file. By default, the text is only trimmed. */
  readonly write?: (typed: string) => unknown;
  readonly lines?: number;
  readonly hint?: string;
}) {
  const { draft, state } = useLevelDraft();
  const change = (language: DraftLanguage, typed: string) =>
    draft.edit([
      { file: textFileOf(language), path: props.path, value: props.write?.(typed) ?? typed.trim() },
    ]);
  return (
    <div className="editor-texts">
      {state.languages.map((language) => (
        <DebouncedTextField
          key={language}
          label={`${props.label} (${formatLanguageName(language)})`}
          lang={language}
          valueKeys={[toValueKey(textFileOf(language), props.path)]}
          value={props.read(state.texts[language] ?? {})}
          onChange={(typed) => change(language, typed)}
          {...(props.lines === undefined ? {} : { lines: props.lines })}
          {...(props.hint === undefined ? {} : { hint: props.hint })}
        />
      ))}
    </div>
  );
}

/** Splits text into paragraphs at blank lines. */
export const splitParagraphs = (typed: string): readonly string[] =>
  typed
    .split(/\n\s*\n/)
    .map((paragraph) => paragraph.trim().replace(/\s*\n\s*/g, ' '))
    .filter((paragraph) => paragraph !== '');

export const joinParagraphs = (paragraphs: readonly string[] | null | undefined): string =>
  (paragraphs ?? []).join('\n\n');
