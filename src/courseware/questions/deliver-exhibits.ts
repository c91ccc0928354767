import { createHash } from 'node:crypto';
import type { ExamQuestion, QuestionBank, QuestionDefinition, QuestionExhibit, QuestionText } from '#exam';
import { err, ok, type Result } from '#kernel';
import generatedExhibits from './exhibits.generated.json' with { type: 'json' };
import { renderTextExhibit } from './render-exhibit.ts';

/**
 * The question behind each text exhibit. It is kept outside the exhibit so that the setup steps, which can
 * reveal the answer, are never serialized.
 */
const definitions = new WeakMap<QuestionExhibit, QuestionDefinition>();

export type ExhibitLinesByKey = Readonly<Record<string, readonly string[]>>;

/** Rendered exhibits by key. Those of the built-in questions are generated in advance. */
const rendered = new Map<string, ReturnType<typeof renderTextExhibit>>(
  Object.entries<readonly string[]>(generatedExhibits).map(([key, lines]) => [key, ok(lines)]),
);

/** Includes a hash of everything in a question that determines its exhibit, so an edited one is simulated again. */
export function getExhibitKey(item: QuestionDefinition, language: string): string {
  const inputs = JSON.stringify([item.exhibit, item.given, item.steps, item.goal, item.options]);
  return `${item.id} ${language} ${createHash('sha256').update(inputs).digest('hex').slice(0, 16)}`;
}

/** Pure assertions do not affect the picture, and their reason codes could reveal the answer. */
const changesState = (step: object): boolean => !('expect' in step || 'refused' in step);

/** Converts a question's exhibit to the form that the browser uses. This does not run a simulation. */
export function toQuestionExhibit(item: QuestionDefinition): Pick<ExamQuestion, 'exhibit'> {
  const { exhibit, given, steps = [] } = item;
  if (exhibit === undefined || given === undefined) return {};
  if (exhibit.kind === 'console' || exhibit.kind === 'clusterView')
    return { exhibit: { ...exhibit, given, steps: steps.filter(changesState) } };
  const delivered = { kind: exhibit.kind };
  definitions.set(delivered, item);
  return { exhibit: delivered };
}

/**
 * Adds the lines of each text exhibit to its question's text, or returns an error message for each exhibit
 * that cannot be rendered. Each exhibit requires a simulation, so `isNeeded` can skip questions.
 */
export function renderBankExhibits(
  bank: QuestionBank,
  isNeeded: (question: ExamQuestion) => boolean = () => true,
): Result<QuestionBank, readonly string[]> {
  const results = bank.items.map((question) => (isNeeded(question) ? withLines(question) : ok(question)));
  const errors = results.flatMap((result) => (result.ok ? [] : [result.error]));
  if (errors.length > 0) return err(errors);
  return ok({ ...bank, items: results.flatMap((result) => (result.ok ? [result.value] : [])) });
}

function withLines(question: ExamQuestion): Result<ExamQuestion, string> {
  const item = question.exhibit && definitions.get(question.exhibit);
  if (item === undefined) return ok(question);
  const text: Record<string, QuestionText> = {};
  for (const [language, translation] of Object.entries(question.text)) {
    const lines = renderOnce(item, language);
    if (!lines.ok) return err(`${question.id}: The exhibit cannot be rendered. ${lines.error}`);
    text[language] = { ...translation, exhibitLines: lines.value };
  }
  return ok({ ...question, text });
}

function renderOnce(item: QuestionDefinition, language: string): ReturnType<typeof renderTextExhibit> {
  const key = getExhibitKey(item, language);
  try {
    const lines = rendered.get(key) ?? renderTextExhibit(item, language);
    rendered.set(key, lines);
    return lines;
  } catch {
    // The server does not validate the setup of a custom question, so it can be malformed.
    return err(`Its setup is invalid. For details, run "sim items --only ${item.id} --data FOLDER".`);
  }
}
