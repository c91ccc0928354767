import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import type { ExamQuestion } from '#exam';
import {
  readCompiledQuestions,
  readQuestionBank,
} from '../../src/courseware/questions/read-question-bank.ts';
import { pageProblems } from '../support/browser.ts';
import { isInView } from '../support/layout.ts';
import { enterCorrectAnswer } from '../support/question-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

const { items } = readQuestionBank();

const lengthOf = ({ text }: ExamQuestion) =>
  JSON.stringify([text['de']?.options, text['de']?.partners]).length;

/** Of the questions that pass the filter, opens the one whose options are the most likely to overflow. */
async function openLongest(matches: (item: ExamQuestion) => boolean): Promise<[Page, ExamQuestion]> {
  const item = items.filter(matches).toSorted((a, b) => lengthOf(b) - lengthOf(a))[0] ?? expect.fail();
  const page = await sharedGamePage(`#/practice/question/${item.id}`);
  await page.locator('h1:focus').waitFor();
  return [page, item];
}

async function submitCorrectAnswer(page: Page, item: ExamQuestion): Promise<void> {
  await enterCorrectAnswer(page, item);
  await page.getByRole('button', { name: 'Check answer', exact: true }).press('Enter');
  await page.getByText('Your answer is correct.', { exact: true }).waitFor();
}

it.each(['multiple', 'sequence', 'match', 'hotArea'])(
  'a %s question works by keyboard and fits every screen size',
  async (kind) => {
    const [page, item] = await openLongest((one) => one.kind === kind);
    await submitCorrectAnswer(page, item);
    expect(await findScreenProblems(page, `${kind} question`)).toEqual([]);
    expect(pageProblems(page)).toEqual([]);
  },
);

it('a case study stays in view next to the answer options', async () => {
  const [page, item] = await openLongest(({ study }) => study !== undefined);
  const parts = item.text['en']?.story?.parts.map(({ heading }) => heading);
  expect(await page.locator('.question-story h2').allTextContents()).toEqual(parts);
  await page.locator('.question-option').last().scrollIntoViewIfNeeded();
  expect(await isInView(page.locator('.question-story'))).toBe(true);
  expect(await findScreenProblems(page, 'a case study')).toEqual([]);
  await submitCorrectAnswer(page, item);
  expect(pageProblems(page)).toEqual([]);
});

it('the correct option of a hot area question can be tried in the simulator', async () => {
  // Undo shows that the action survived the reload, so the action must be a property change.
  const simulations = readCompiledQuestions().simulations;
  const setsProperties = (id: string) =>
    simulations[id]?.options.some(
      ({ right, do: steps }) => right && steps?.every((step) => 'set' in step),
    ) === true;
  const [page, item] = await openLongest(({ id, kind }) => kind === 'hotArea' && setsProperties(id));
  await submitCorrectAnswer(page, item);
  await page.getByRole('link', { name: 'Try it' }).press('Enter');
  const name = item.text['en']?.options[item.options.find(({ isRight }) => isRight)?.id ?? ''];
  const action = page.getByRole('button', { name: `Run: ${name}`, exact: true });
  await action.waitFor();
  // The scenario steps can create the resource that the action changes.
  for (const step of await page.locator('.try-panel ol button').all()) await step.press('Enter');
  await action.press('Enter');
  await page.reload();
  await page.getByRole('button', { name: /^Undo: / }).waitFor();
  expect(await findScreenProblems(page, 'a question tried')).toEqual([]);
  await page.getByRole('link', { name: 'Back', exact: true }).press('Enter');
  await page.getByText('Your answer is correct.', { exact: true }).waitFor();
  expect(pageProblems(page)).toEqual([]);
});
