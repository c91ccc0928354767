import { isSimulatedQuestion } from '#exam';
import { ok, type Result } from '#kernel';
import type { LevelError } from '#levels';
import { isDecisionQuestion } from './quality/bank-statistics.ts';
import { findQualityProblems, findVariationProblems } from './quality/question-checks.ts';
import type { LocatedQuestion } from './read-questions.ts';
import { renderTextExhibit } from './render-exhibit.ts';
import { type AnswerOutcome, contradictsKey, formatKeyError, simulateAnswers } from './validate-question.ts';

/** Quality problems are errors in active questions and the parallel forms, and warnings in custom questions. */
export type QuestionOrigin = 'active' | 'parallelForm' | 'retired' | 'custom';

/** The findings for one question, as printable messages. */
export interface QuestionFindings {
  readonly keyErrors: readonly string[];
  readonly qualityErrors: readonly string[];
  readonly warnings: readonly string[];
  /** What the simulator did, for the author to compare with the text. */
  readonly explanation: readonly string[];
}

const describeOutcome = ({ option, failure }: AnswerOutcome): string =>
  `  ${option}: ${failure === null ? 'passes' : `fails at ${JSON.stringify(failure.wanted)}: ${failure.was}`}`;

/** Validates a question's answer key and, unless the question is retired, its quality. */
export function checkQuestion(
  question: LocatedQuestion,
  origin: QuestionOrigin,
  { keysOnly = false } = {},
): Result<QuestionFindings, readonly LevelError[]> {
  const { item, locate } = question;
  const outcomes = simulateAnswers(item, locate);
  if (!outcomes.ok) return outcomes;
  const keyErrors = outcomes.value.filter(contradictsKey).map(formatKeyError);
  const exhibit = renderTextExhibit(item, 'en');
  if (!exhibit.ok) keyErrors.push(`${item.id}: The exhibit cannot be rendered. ${exhibit.error}`);
  const skipsQuality = keysOnly || origin === 'retired' || keyErrors.length > 0;
  const problems = skipsQuality ? [] : [...findQualityProblems(question), ...findVariationProblems(question)];
  const isChoice = item.kind !== 'sequence' && item.kind !== 'match';
  return ok({
    keyErrors,
    qualityErrors: origin === 'custom' ? [] : problems.map((problem) => `${item.id}: ${problem}`),
    warnings: origin === 'custom' ? problems.map((problem) => `Warning: ${item.id}: ${problem}`) : [],
    explanation: [
      `${item.id} (${item.kind}${isDecisionQuestion(item) ? ', decision' : ''})`,
      ...(exhibit.ok ? exhibit.value.map((line) => `  | ${line}`) : []),
      ...(isSimulatedQuestion(item) ? [] : ['  Not simulated. Check the key against the cited facts.']),
      ...(isChoice ? outcomes.value.map(describeOutcome) : []),
    ],
  });
}
