/**
 * A command that directly follows a backtick and ends at the next one. Neither backtick touches a surrounding
 * word, so a lone backtick, or one that is used as an apostrophe, is ordinary text.
 */
const CODE_SPAN = /(?<![\p{L}\d`])`(?!\s)([^`\n]+)`(?![\p{L}\d`])/gu;

interface TextSpan {
  /** The text, without the backticks. */
  readonly text: string;
  readonly isCode: boolean;
}

/** Splits text into prose and the commands that it marks with backticks. */
export const splitCodeSpans = (text: string): readonly TextSpan[] =>
  text
    .split(CODE_SPAN)
    .flatMap((part, index) => (part === '' ? [] : { text: part, isCode: index % 2 === 1 }));

/** Removes the backticks around commands, for places that cannot show code. */
export const toPlainText = (text: string): string => text.replace(CODE_SPAN, '$1');

/** Replaces each character of a marked command with an underscore, so that a search finds only prose. */
export const maskCodeSpans = (text: string): string =>
  text.replace(CODE_SPAN, (span) => '_'.repeat(span.length));
