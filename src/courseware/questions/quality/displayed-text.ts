import type { QuestionDefinition } from '#exam';

/** Returns the text that precedes the options: the case study, the question and the exhibit's description. */
export function getPromptText({ text, study }: QuestionDefinition, language: string): string {
  const story = study?.text[language]?.parts.flatMap(({ lines }) => lines) ?? [];
  return [...story, text[language]?.question ?? '', text[language]?.exhibit ?? ''].join('\n');
}
