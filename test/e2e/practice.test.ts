import { expect, it } from 'vitest';
import { readQuestionBank } from '../../src/courseware/questions/read-question-bank.ts';
import { pageProblems } from '../support/browser.ts';
import { enterCorrectAnswer, findDisplayedQuestion } from '../support/question-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

const SHORT_WINDOW = 480;

it('a selected wrong answer has the color of an error on every edge', async () => {
  const item = readQuestionBank().items.find(({ kind }) => kind === 'single') ?? expect.fail();
  const wrong = item.options.find(({ isRight }) => !isRight)?.id;
  const page = await sharedGamePage(`#/practice/question/${item.id}/1/${wrong}`);
  const [border, alarm] = await page.locator('.question-option[data-state=wrong]').evaluate((option) => {
    option.style.color = 'var(--s-alarm)';
    const { borderColor, color } = getComputedStyle(option);
    return [borderColor, color];
  });
  expect(border).toBe(alarm);
});

it('practice questions are answered by keyboard, explained and scheduled for review', async () => {
  const page = await sharedGamePage('#/course');
  await page.getByRole('link', { name: 'Practice', exact: true }).click();
  await page.getByRole('heading', { name: 'Review the course' }).waitFor();
  expect(await findScreenProblems(page, 'practice')).toEqual([]);
  const all = page.getByRole('listitem').filter({ hasText: 'All topics' });
  await all.getByText('0 due').waitFor();
  await all.getByRole('button').press('Enter');
  await enterCorrectAnswer(page, await findDisplayedQuestion(page, readQuestionBank().items));
  const viewport = page.viewportSize() ?? expect.fail();
  await page.setViewportSize({ ...viewport, height: SHORT_WINDOW });
  await page.getByRole('button', { name: 'Check answer', exact: true }).press('Enter');
  const next = page.getByRole('button', { name: 'Next question' });
  await next.waitFor();
  await page
    .getByRole('status')
    .getByText(/^Your answer is (correct|incorrect)/)
    .waitFor();
  // The result and the button below it stay in view after the sources have loaded.
  await page.getByText('Supporting facts and all sources').waitFor();
  const findBottom = () => next.evaluate((button) => button.getBoundingClientRect().bottom);
  await expect.poll(findBottom).toBeLessThanOrEqual(SHORT_WINDOW);
  const result = await page.getByText(/^Your answer is/).boundingBox();
  expect(result?.y).toBeGreaterThanOrEqual(0);
  await page.setViewportSize(viewport);
  expect(await findScreenProblems(page, 'an answer')).toEqual([]);
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Check answer', exact: true }).waitFor();
  await page.getByRole('button', { name: 'End practice' }).click();
  await page.getByRole('heading', { name: 'Review the course' }).waitFor();
  await page.reload();
  await page
    .getByText(/[01] due, \d+ new, [01] scheduled/)
    .first()
    .waitFor();
  await page.getByRole('combobox', { name: 'Practice by module' }).selectOption('quorum');
  await page.getByRole('button', { name: 'Practice: Module 6: Quorum' }).press('Enter');
  await page.waitForURL(/#\/practice\/question\/.*\/quorum$/);
  expect(pageProblems(page)).toEqual([]);
});
