import { expect, inject, it } from 'vitest';
import { readStock } from '../../src/cli/items/read-stock.ts';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { lookAt } from '../support/screens/looker.ts';

it('questions are answered by keyboard, explained, and come back when they were missed', async () => {
  const page = await newPage(await workerBrowser());
  await page.goto(`${inject('baseUrl')}#/course`);
  await page.getByRole('link', { name: 'Exam practice' }).click();
  expect(await lookAt(page, 'practice')).toEqual([]);
  const all = page.getByRole('listitem').filter({ hasText: 'Everything' });
  await all.getByText('0 due').waitFor();
  await all.getByRole('button').press('Enter');
  await page.getByRole('radio').first().waitFor();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Space');
  await page.keyboard.press('Enter');
  const next = page.getByRole('button', { name: 'Next question' });
  await next.waitFor();
  await page
    .getByRole('status')
    .getByText(/^(Right|Not right)/)
    .waitFor();
  expect(await lookAt(page, 'an answer')).toEqual([]);
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Answer', exact: true }).waitFor();
  await page.getByRole('button', { name: 'End practice' }).click();
  await page.getByText('Migration from Exchange 5.5').waitFor();
  await page.reload();
  await page
    .getByText(/[01] due, \d+ new, [01] for later/)
    .first()
    .waitFor();
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});

it('a question that asks for pairs is answered by keyboard and fits every size', async () => {
  const page = await newPage(await workerBrowser());
  await page.goto(`${inject('baseUrl')}#/practice/question/commands-of-a-host`);
  const partners = [
    ['nlb suspend', 'Stopped, and deaf to nlb start'],
    ['nlb stop', 'Stopped, until nlb start'],
    ['nlb drain 80', 'Still a member, without new connections'],
  ] as const;
  for (const [command, partner] of partners) {
    await page.getByLabel(command).focus();
    await page.keyboard.type(partner);
  }
  expect(await lookAt(page, 'pairs')).toEqual([]);
  await page.getByRole('button', { name: 'Answer', exact: true }).press('Enter');
  await page.getByText('Right.', { exact: true }).waitFor();
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});

it('a control of a console and a case study are answered by keyboard, and a question is tried in its room', async () => {
  const page = await newPage(await workerBrowser());
  const open = (id: string) => page.goto(`${inject('baseUrl')}#/practice/question/${id}`);
  const answer = page.getByRole('button', { name: 'Answer', exact: true });
  for (const { id, options } of readStock().items.filter(({ kind }) => kind === 'hotArea')) {
    await open(id);
    await expect.poll(() => page.locator('.hot-spot').count(), { timeout: 20_000 }).toBe(options.length);
  }
  await open('area-no-way-back');
  await page.getByRole('button', { name: 'Prevent failback' }).press('Enter');
  await answer.press('Enter');
  await page.getByText('Right.', { exact: true }).waitFor();
  await page.getByRole('link', { name: 'Try it' }).press('Enter');
  await page.getByRole('button', { name: 'Do it: Prevent failback' }).press('Enter');
  await page.reload();
  await page.getByRole('button', { name: /^Undo: Change the properties of a group: Orders/ }).waitFor();
  expect(await lookAt(page, 'a question tried')).toEqual([]);
  await page.getByRole('link', { name: 'Back', exact: true }).press('Enter');
  await page.getByText('Right.', { exact: true }).waitFor();
  await open('harbour-weak-points');
  await page.getByText('Case study: The harbour office').waitFor();
  for (const part of ['The array', 'The switch of the public network'])
    await page.getByRole('checkbox', { name: part }).press('Space');
  expect(await lookAt(page, 'a case study')).toEqual([]);
  await answer.press('Enter');
  await page.getByText('Right.', { exact: true }).waitFor();
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});
