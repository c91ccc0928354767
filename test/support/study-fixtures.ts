import type { ExamQuestion } from '#exam';
import { type AnswerHistory, parseAnswerHistory } from '../../src/app/platform/progress/answer-history.ts';

export const START = Date.UTC(2026, 0, 1);
export const emptyHistory: AnswerHistory = parseAnswerHistory(undefined);

/** Creates a four-option question whose correct answer is `a`. */
export const createQuestion = (
  id: string,
  objective: string,
  more: Partial<ExamQuestion> = {},
): ExamQuestion => ({
  id,
  kind: 'single',
  objective,
  options: ['a', 'b', 'c', 'd'].map((option) => ({ id: option, isRight: option === 'a' })),
  text: {},
  ...more,
});

/** Creates questions with the IDs `<objective>-0`, `<objective>-1` and so on. */
export const createQuestions = (
  objective: string,
  count: number,
  more: (index: number) => Partial<ExamQuestion> = () => ({}),
): readonly ExamQuestion[] =>
  Array.from({ length: count }, (_, index) =>
    createQuestion(`${objective}-${index}`, objective, more(index)),
  );
