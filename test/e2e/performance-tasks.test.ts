import type { Page } from 'playwright-core';
import { expect, inject, it } from 'vitest';
import { createExamAttempt } from '#exam';
import { readQuestionBank } from '../../src/courseware/questions/read-question-bank.ts';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';
import { openClusterAdministrator } from '../support/screens/tours/cluster.ts';

const SOLVED = 'All requirements are met';
const UNSOLVED = 'Not all requirements are met';

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).last().press('Enter');

async function checkResult(page: Page, verdict: string) {
  await press(page, 'Check result');
  const dialog = page.getByRole('dialog', { name: verdict, exact: true });
  await dialog.getByText('In the handbook').waitFor();
  return dialog;
}

async function runCommands(page: Page, ...lines: readonly string[]): Promise<void> {
  await page
    .getByRole('button', { name: 'Command Prompt', exact: true })
    .filter({ visible: true })
    .first()
    .press('Enter');
  const prompt = page.getByLabel(/^Command line on/);
  for (const line of lines) {
    await prompt.fill(line);
    await prompt.press('Enter');
  }
}

it('a trainee fails a task, corrects it in the consoles and keeps the result after a reload', async () => {
  const page = await sharedGamePage('#/practice/tasks');
  const desktop = new DesktopDriver(page);
  await page.getByText(/^0 of \d+ solved$/).waitFor();
  await page.getByRole('link', { name: 'Prevent unnecessary failovers' }).press('Enter');
  await runCommands(page, 'cluster group EVS1 /prop FailoverThreshold=0');
  const failed = await checkResult(page, UNSOLVED);
  expect(await failed.getByText('Not met:').count()).toBe(2);
  expect(await failed.getByRole('link').textContent()).toBe('Resource restart policy');
  await failed.getByText('How to solve this task').press('Enter');
  expect(await findScreenProblems(page, 'task result')).toEqual([]);
  await failed.getByRole('button', { name: 'Start over' }).press('Enter');
  await failed.waitFor({ state: 'detached' });

  await openClusterAdministrator(desktop);
  await page
    .getByRole('treegrid', { name: 'Cluster tree' })
    .getByRole('row', { name: 'EVS1', exact: true })
    .click();
  await desktop.row('MS Search').click();
  await desktop.pick('File', 'Properties');
  await desktop.tab('Advanced');
  await page.getByText('Affect the group').click();
  expect(await findScreenProblems(page, 'task')).toEqual([]);
  await desktop.press('OK');
  await checkResult(page, SOLVED);
  await page.reload();
  await (await checkResult(page, SOLVED)).getByRole('button', { name: 'Close' }).press('Enter');
  await page.getByRole('link', { name: 'All performance tasks' }).press('Enter');
  await page.getByText(/^1 of \d+ solved$/).waitFor();
  expect(await findScreenProblems(page, 'task list')).toEqual([]);
  expect(pageProblems(page)).toEqual([]);
});

it('an exam grades a task only at the end and explains the result', async () => {
  const bank = readQuestionBank();
  const exam = bank.exams.find(({ id }) => id === 'availability') ?? expect.fail();
  const drawsTask = (seed: number) =>
    createExamAttempt(exam, bank, seed).tasks.findIndex(({ id }) => id === 'task-drain-host');
  const seed =
    Array.from({ length: 50 }, (_, index) => index).find((one) => drawsTask(one) >= 0) ?? expect.fail();
  const page = await newPage(await workerBrowser());
  await page.goto(`${inject('baseUrl')}#/practice/availability`);
  await page.getByText('3 performance tasks').waitFor();
  await page.evaluate(`crypto.getRandomValues = (values) => values.fill(${seed}); undefined`);
  await press(page, 'Start exam');
  await press(page, `Task ${drawsTask(seed) + 1}, performance task`);
  await press(page, 'Start task');
  await press(page, /^WEB2$/);
  await runCommands(page, 'nlb drainstop');
  expect(await page.getByRole('button', { name: 'Check result' }).count()).toBe(0);
  expect(await findScreenProblems(page, 'exam task')).toEqual([]);
  const waiting = await page.context().newPage();
  await waiting.goto(page.url());
  await waiting.getByRole('button', { name: 'Continue here' }).waitFor();
  await press(page, 'Finish task');
  await page
    .getByRole('dialog', { name: 'Finish this task?' })
    .getByRole('button', { name: 'Finish task' })
    .press('Enter');
  for (const tab of [page, waiting]) await tab.getByText('You have finished this task.').waitFor();
  await waiting.close();
  await press(page, 'End exam');
  await page.getByRole('dialog').getByRole('button', { name: 'End exam' }).press('Enter');
  await page.getByText('100 out of 100').waitFor();
  await page.getByRole('link', { name: /Performance task: Take a front-end server/ }).press('Enter');
  await page.getByText(SOLVED, { exact: true }).waitFor();
  expect(await findScreenProblems(page, 'exam task debrief')).toEqual([]);
  await page.evaluate("location.hash = '#/practice/tasks'");
  await page.getByText(/^1 of \d+ solved$/).waitFor();
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});
