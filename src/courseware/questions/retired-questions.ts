import type { Exam, ExamQuestion } from '#exam';
import { readCompiledQuestions } from './read-question-bank.ts';

/** Reads the built-in questions that are kept only for existing links, results and custom exams. */
export const readRetiredQuestions = (): readonly ExamQuestion[] => readCompiledQuestions().retired;

/** Lists the retired questions that a bank lacks. The bank of an earlier release still has some of them. */
export const listRetiredQuestionsNotIn = (items: readonly ExamQuestion[]): readonly ExamQuestion[] =>
  readRetiredQuestions().filter(({ id }) => !items.some((item) => item.id === id));

/**
 * Selects the retired questions that a custom exam needs because it requests more questions on an objective
 * than are active. Questions with more options are preferred, because they are harder to guess.
 */
export const selectRetiredQuestionsFor = (
  { tasks }: Exam,
  active: readonly ExamQuestion[],
): readonly ExamQuestion[] =>
  [...new Set(tasks.map(({ objective }) => objective))].flatMap((objective) => {
    const isCandidate = (item: ExamQuestion) => item.objective === objective && item.study === undefined;
    const requested = Math.max(...tasks.map((task) => (task.objective === objective ? task.items : 0)));
    const missing = requested - active.filter(isCandidate).length;
    if (missing <= 0) return [];
    return listRetiredQuestionsNotIn(active)
      .filter(isCandidate)
      .toSorted((a, b) => b.options.length - a.options.length)
      .slice(0, missing);
  });
