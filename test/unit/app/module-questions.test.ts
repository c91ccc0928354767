import { stock } from 'virtual:items';
import { coreCourse, moduleIndex } from 'virtual:learning-path';
import { practicePagesByModule } from 'virtual:learning-path/practice-pages';
import { expect, it } from 'vitest';
import { listModuleQuestions } from '../../../src/app/classroom/instructor/course/module-questions.ts';
import { isTaughtInModule } from '../../../src/app/platform/progress/module-questions.ts';
import { buildQuizBank, listBuiltInQuizQuestions, type QuizSource } from '../../../src/server/course/quiz.ts';

const QUIZ_LENGTH = 5;
const source: QuizSource = {
  exams: () => stock.exams,
  getQuestionBank: () => stock,
  level: () => null,
  validateQuestion: async () => null,
};
const questions = listBuiltInQuizQuestions(source);
const coreSteps = coreCourse.flatMap(({ steps }) => steps);
const coreModules = moduleIndex.filter(({ id, labs }) =>
  [`${id}/introduction`, ...labs].some((step) => coreSteps.includes(step)),
);

it.each(moduleIndex)('$id fills a five-question class quiz', ({ id }) => {
  const questionIds = listModuleQuestions(questions, id).map((question) => question.id);
  const planned = { quiz: id, topics: [], questionIds, questions: QUIZ_LENGTH, minutes: 5 };
  const [quiz] = buildQuizBank(source, planned).exams;
  expect(quiz?.tasks.reduce((sum, { items }) => sum + items, 0)).toBe(QUIZ_LENGTH);
});

it.each(coreModules)('the core module $id has quiz questions on five different points', ({ id }) => {
  const ids = listModuleQuestions(questions, id).map((question) => question.id);
  const points = stock.items.filter((item) => ids.includes(item.id)).map((item) => item.point ?? item.id);
  expect(new Set(points).size).toBeGreaterThanOrEqual(QUIZ_LENGTH);
});

it('practices every question in at least one module', () => {
  const unassigned = stock.items.filter((item) => !moduleIndex.some((one) => isTaughtInModule(item, one)));
  expect(unassigned.map(({ id }) => id)).toEqual([]);
});

it('lists only pages that have questions', () => {
  const pages = stock.items.map(({ reference }) => reference?.handbook);
  const listed = Object.values(practicePagesByModule).flat();
  expect(listed.filter((page) => !pages.includes(page))).toEqual([]);
});
