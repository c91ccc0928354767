import { expect, inject, it } from 'vitest';
import { createExamAttempt, getCorrectAnswer, gradeExam } from '#exam';
import { readQuestionBank } from '../../src/courseware/questions/read-question-bank.ts';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { tabAndPress } from '../support/class/pages.ts';
import { enterCorrectAnswer, waitForPictures } from '../support/question-page.ts';

const bank = readQuestionBank();
const exam = bank.exams.find(({ id }) => id === 'availability') ?? expect.fail();

const drawQuestions = (seed: number) =>
  createExamAttempt(exam, bank, seed).tasks.flatMap((task) => bank.items.filter(({ id }) => id === task.id));

/** Finds a form with every question type, a case study, and text, console and cluster view exhibits. */
function findSeed(): number {
  const wanted = [
    'single',
    'multiple',
    'sequence',
    'match',
    'hotArea',
    'case',
    'command',
    'events',
    'console',
    'clusterView',
  ];
  const hasAll = (seed: number) => {
    const found = drawQuestions(seed).flatMap(({ kind, exhibit, study }) => [
      kind,
      exhibit?.kind,
      study && 'case',
    ]);
    return wanted.every((feature) => found.includes(feature));
  };
  return (
    Array.from({ length: 2000 }, (_, seed) => seed).find(hasAll) ?? expect.fail('No form has every type.')
  );
}

it('every question type of a full exam can be answered by keyboard and is graded correctly', async () => {
  const seed = findSeed();
  const { tasks } = createExamAttempt(exam, bank, seed);
  const questions = drawQuestions(seed);
  const page = await newPage(await workerBrowser());
  await page.goto(`${inject('baseUrl')}#/practice/${exam.id}`);
  await page.evaluate(`{
    const original = crypto.getRandomValues;
    crypto.getRandomValues = (array) => ((crypto.getRandomValues = original), array.fill(${seed}));
  }`);
  const button = (name: string) => page.getByRole('button', { name, exact: true }).last();
  await tabAndPress(button('Start exam'));
  for (const [index, question] of questions.entries()) {
    await page.getByText(`Task ${index + 1} of ${tasks.length}`).waitFor();
    await waitForPictures(page);
    await enterCorrectAnswer(page, question);
    await page.getByRole('button', { name: `Task ${index + 1}, complete`, exact: true }).waitFor();
    await tabAndPress(button('Next'));
  }
  await tabAndPress(button('End exam'));
  await tabAndPress(page.getByRole('dialog').getByRole('button', { name: 'End exam' }));

  const keys = new Map(questions.map((question) => [question.id, [...getCorrectAnswer(question)]]));
  const answered = tasks.map((task) => ({ ...task, answer: keys.get(task.id) ?? [] }));
  await page
    .getByText(`${gradeExam(exam, { tasks: answered }, bank, new Map()).points} out of 1000 points`)
    .waitFor();
  await page
    .getByText(`Show only tasks where you lost points (${tasks.length - questions.length})`)
    .waitFor();
  await waitForPictures(page);
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});
