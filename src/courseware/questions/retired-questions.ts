import type { Exam, ExamQuestion } from '#exam';
import { readBuiltInQuestions, toExamQuestion } from './read-question-bank.ts';
import { listRetiredQuestionFiles } from './read-questions.ts';

let cached: readonly ExamQuestion[] | null = null;

/** Reads the built-in questions that are kept only for existing links, results and custom exams. */
export function readRetiredQuestions(): readonly ExamQuestion[] {
  cached ??= readBuiltInQuestions(listRetiredQuestionFiles()).map(toExamQuestion);
  return cached;
}

/** Rates how well a question replaces a retired one. A shared fact outweighs all other similarities. */
function rateSimilarity(retired: ExamQuestion, active: ExamQuestion): number {
  const [before = [], now = []] = [retired.reference?.facts, active.reference?.facts];
  const sharedFacts = before.filter((fact) => now.includes(fact)).length;
  const subjectOf = (fact = '') => fact.split('-')[0];
  return (
    sharedFacts * 8 +
    (retired.objective === active.objective ? 4 : 0) +
    (subjectOf(before[0]) === subjectOf(now[0]) ? 2 : 0) +
    (active.study === undefined ? 1 : 0)
  );
}

/** Maps the ID of each retired question to the ID of the most similar active question. */
export function findSuccessors(
  retired: readonly ExamQuestion[],
  active: readonly ExamQuestion[],
): Readonly<Record<string, string>> {
  const closestTo = (question: ExamQuestion) =>
    active.reduce((best, one) =>
      rateSimilarity(question, one) > rateSimilarity(question, best) ? one : best,
    );
  return Object.fromEntries(retired.map((question) => [question.id, closestTo(question).id]));
}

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
    return readRetiredQuestions()
      .filter(isCandidate)
      .toSorted((a, b) => b.options.length - a.options.length)
      .slice(0, missing);
  });
