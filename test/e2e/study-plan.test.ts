import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, inject, it } from 'vitest';
import { FORM_LENGTH, selectCoreContent } from '#exam';
import { readQuestionBank } from '../../src/courseware/questions/read-question-bank.ts';
import { readRetiredQuestions } from '../../src/courseware/questions/retired-questions.ts';
import { findSuccessors } from '../../src/courseware/questions/successors.ts';
import { readJsonFixture } from '../released/fixtures.ts';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import {
  importText,
  openGamePage,
  reloadAtRoute,
  seedBrowserStore,
  waitForPendingWrites,
} from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

const { items } = readQuestionBank();
const { objectives } = selectCoreContent(readQuestionBank());
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const link = (page: Page, name: string) => page.getByRole('link', { name });
const heading = (page: Page, name: string) => page.getByRole('heading', { name, exact: true });

async function reload(page: Page): Promise<void> {
  await waitForPendingWrites(page);
  await page.reload();
}

it('a newcomer takes the placement test, gets a study plan and moves it to another browser', async () => {
  const page = await sharedGamePage('#/practice');
  await link(page, 'View tasks').press('Enter');
  await page.locator('.task-section a').first().waitFor();
  await page.goBack();
  await link(page, 'Take placement test').press('Enter');
  await button(page, 'Start test').press('Enter');
  for (const [index] of objectives.entries()) {
    await page.getByText(`Question ${index + 1} of ${objectives.length}`).waitFor();
    if (index === 2) expect(await findScreenProblems(page, 'placement question')).toEqual([]);
    if (index === 2) await reload(page);
    expect(await page.locator('.question-option[data-state]').count()).toBe(0);
    await button(page, 'I don’t know').press('Enter');
  }
  await expect.poll(() => page.locator('h1:focus').textContent()).toBe('Your study plan');
  await heading(page, `Correct answers: 0 of ${objectives.length}`).waitFor();
  await page.getByText('One question per objective proves very little').waitFor();
  await page.getByRole('region', { name: 'Up next' }).getByText('Your first failover').waitFor();
  await link(page, 'Handbook: ').first().waitFor();
  expect(await link(page, 'Lab: ').count()).toBe(0);
  expect(await findScreenProblems(page, 'study plan')).toEqual([]);
  await page.getByRole('button', { name: /^Question 1 ·/ }).press('Enter');
  await page.locator('.study-reviewed .question').waitFor();
  await link(page, 'Exam 70-284').click();
  await heading(page, 'Not enough evidence').waitFor();

  await page.goto(`${inject('baseUrl')}#/settings`);
  const download = page.waitForEvent('download');
  await button(page, 'Export progress').click();
  const exported = readFileSync(await (await download).path(), 'utf8');
  expect(pageProblems(page)).toEqual([]);
  const other = await openGamePage(await workerBrowser(), inject('baseUrl'));
  await importText(other, exported);
  await other.getByText('Your progress and 0 runs were imported.').waitFor();
  await link(other, 'Practice').first().click();
  await link(other, 'View study plan').click();
  await heading(other, 'Objectives to study first').waitFor();
  expect(pageProblems(other)).toEqual([]);
});

it('a double-click skips only one question', async () => {
  const page = await sharedGamePage('#/practice/study/placement');
  await button(page, 'Start test').click();
  // The button moves with the length of the question, so the second click is sent to it directly.
  await button(page, 'I don’t know').click();
  await page.getByText('Question 2 of').waitFor();
  await button(page, 'I don’t know').dispatchEvent('click', { detail: 2 });
  await button(page, 'Back').click();
  await page.getByText('Question 1 of').waitFor();
});

it('a solo learner takes the pretest after the first failover, and sees the gain after the posttest', async () => {
  const page = await sharedGamePage('#/practice');
  await link(page, 'Measure your learning').press('Enter');
  await link(page, 'Open first lab').waitFor();
  expect(await button(page, 'Start pretest').count()).toBe(0);
  const first = { medal: 'gold', bestLostUserMs: 0, runs: 1, wins: 1 };
  await seedBrowserStore(page, 'progress', { version: 1, levels: { '00-first-five-minutes': first } });
  await reloadAtRoute(page, inject('baseUrl'), '#/course');
  await link(page, 'Measure your learning with a pretest').press('Enter');
  for (const test of ['pretest', 'posttest']) {
    await button(page, `Start ${test}`).waitFor();
    expect(await findScreenProblems(page, `before the ${test}`)).toEqual([]);
    expect(await page.locator('.question').count()).toBe(0);
    await button(page, `Start ${test}`).press('Enter');
    for (let number = 1; number <= FORM_LENGTH; number++) {
      await page.getByText(`Question ${number} of ${FORM_LENGTH}`).waitFor();
      if (number === 2 && test === 'pretest') await reload(page);
      await button(page, 'I don’t know').press('Enter');
    }
  }
  await page.getByRole('row', { name: 'All topics 0% 0% 0' }).waitFor();
  await page.getByRole('button', { name: /^Question 1 ·/ }).press('Enter');
  await page.locator('.study-reviewed .question').waitFor();
  expect(await findScreenProblems(page, 'solo learning gain')).toEqual([]);
  expect(pageProblems(page)).toEqual([]);
});

it('a custom quiz shows live counts, survives a reload and feeds the readiness page', async () => {
  const page = await sharedGamePage('#/practice/study/new-quiz');
  const [objective] = objectives;
  const total = items.filter((item) => item.objective === objective?.id).length;
  const status = page.getByRole('main').getByRole('status');
  await button(page, 'Clear selection').click();
  await status.getByText('Select at least one objective.').waitFor();
  await page.getByRole('checkbox', { name: `${objective?.text['en']} ${total}` }).check();
  await page.getByRole('radio', { name: 'Missed last time 0' }).check();
  await status.getByText('You have no missed questions').waitFor();
  expect(await button(page, 'Start quiz').isDisabled()).toBe(true);
  expect(await findScreenProblems(page, 'quiz setup')).toEqual([]);
  await button(page, 'Include all questions').click();
  await page.getByRole('radio', { name: '5 questions' }).check();
  await status.getByText(`5 of ${total} matching questions`).waitFor();
  await button(page, 'Start quiz').click();
  for (const number of [1, 2, 3, 4, 5]) {
    await page.getByText(`Question ${number} of 5`).waitFor();
    await button(page, 'I don’t know').press('Enter');
    await page.getByText('You skipped this question.').waitFor();
    if (number === 2) await reload(page);
    await button(page, number < 5 ? 'Next question' : 'Finish quiz').press('Enter');
  }
  await heading(page, 'Correct answers: 0 of 5').waitFor();
  expect(await findScreenProblems(page, 'quiz results')).toEqual([]);
  await link(page, `Exam ${objective?.exam}`).click();
  await heading(page, 'More study needed').waitFor();
  await page.getByText(`Questions answered: 5 of ${total}`).waitFor();
  expect(await findScreenProblems(page, 'readiness')).toEqual([]);
  await button(page, `Create quiz: ${objective?.text['en']}`).first().click();
  await page.getByRole('radio', { name: `Unseen ${total - 5}`, checked: true }).waitFor();
  await page.getByRole('radio', { name: 'Missed last time 5' }).waitFor();
  expect(pageProblems(page)).toEqual([]);
});

it('a blank practice exam appears on the readiness page that its result links to', async () => {
  const page = await sharedGamePage('#/exams');
  const notice = page.getByRole('note').getByText('Microsoft has retired exams');
  await link(page, 'Open: Cluster fundamentals').waitFor();
  expect(await page.getByRole('heading', { level: 3 }).allTextContents()).toEqual([
    'Server+ lab supplement',
    'Cluster fundamentals',
  ]);
  await heading(page, 'Retired Microsoft exams').click();
  await notice.waitFor();
  await link(page, 'Open: Exchange clustering').waitFor();
  expect(await findScreenProblems(page, 'retired exams')).toEqual([]);
  await link(page, 'Open: Cluster fundamentals').click();
  await button(page, 'Start exam').waitFor();
  await notice.waitFor();
  await button(page, 'Start exam').click();
  await button(page, 'End exam').click();
  await page.getByRole('dialog').getByRole('button', { name: 'End exam' }).click();
  await link(page, 'Exam 70-223').click();
  await page.getByText('Failed, 0 points').waitFor();
  await heading(page, 'Not started').waitFor();
  await notice.waitFor();
  await page.getByText('Behavior specific to Windows 2000').waitFor();
  await link(page, 'Back to practice').click();
  await page.getByText(`16 due, ${items.length - 16} new, 0 scheduled`).waitFor();
  expect(pageProblems(page)).toEqual([]);
});

it('a profile and links from release 8a3d0fce lead to retired questions and their successors', async () => {
  const { practice } = readJsonFixture<{ practice: { cards: object } }>('10/browser.json');
  const successors = findSuccessors(readRetiredQuestions(), items);
  const page = await sharedGamePage('#/');
  const yesterday = new Date(Date.now() - 86_400_000).toISOString();
  const cards = Object.entries(practice.cards)
    .filter(([id]) => id in successors)
    .map(([id, card]) => [id, { ...card, due: yesterday }] as const);
  await seedBrowserStore(page, 'practice', { version: 1, cards: Object.fromEntries(cards) });
  const due = new Set(cards.flatMap(([id]) => successors[id] ?? [])).size;
  expect(due).toBeGreaterThan(0);
  await reloadAtRoute(page, inject('baseUrl'), '#/practice');
  await page.getByText(`${due} due, ${items.length - due} new, 0 scheduled`).waitFor();
  expect(await page.getByText('Not started').count()).toBe(5);

  await page.goto(`${inject('baseUrl')}#/practice/question/last-node-evicted/7/refused`);
  await page.getByText('This question has been retired').waitFor();
  await page.locator('input[value=refused]:checked').waitFor();
  expect(await findScreenProblems(page, 'retired question')).toEqual([]);
  const [retired, successor] = Object.entries(successors)[0] ?? [];
  await page.goto(`${inject('baseUrl')}#/practice/question/${retired}`);
  await link(page, 'Open the replacement question').click();
  await page.waitForURL(new RegExp(`/question/${successor}/\\d+/`));
  await button(page, 'End practice').waitFor();
  await page.goto(`${inject('baseUrl')}#/practice/question/no-such-question`);
  await heading(page, 'Question not found').waitFor();
  expect(pageProblems(page)).toEqual([]);
});
