import type { Page } from 'playwright-core';
import { expect, inject, it } from 'vitest';
import type { Command } from '#domain';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { before } from '../support/screens/saves.ts';
import { exportRun, importRun, visit } from '../support/screens/visitor.ts';

/** The coach polls the page every 200 ms. */
const LOOK_MS = 400;
/** The test fails if a step takes this many instructions. */
const PATIENCE = 40;

const wordsOf = async (page: Page) => (await page.locator('.coach-what').textContent()) ?? '';

async function withCoachBefore(isMeant: (command: Command) => boolean): Promise<Page> {
  const page = await visit(await workerBrowser(), inject('baseUrl'));
  await importRun(page, before(isMeant));
  await page.getByRole('button', { name: 'Yes, show me' }).press('Enter');
  await page.locator('.coach-bubble').waitFor();
  return page;
}

/** Focuses the highlighted control, follows the instruction by keyboard and returns its text. */
async function obey(page: Page): Promise<string> {
  await page.keyboard.press('F9');
  await page.waitForTimeout(LOOK_MS);
  const what = await wordsOf(page);
  const [, value, inPlace] = /^Type (.+) into “.+”(, replacing)?/.exec(what) ?? [];
  if (inPlace !== undefined) await page.keyboard.press('Control+a');
  if (value === undefined) await page.keyboard.press(/space bar/.test(what) ? 'Space' : 'Enter');
  else await page.keyboard.type(value);
  await page.waitForTimeout(LOOK_MS);
  return what;
}

/** Each case has a command, an instruction expected before it (`says`) and one expected after it (`next`). */
const steps = [
  {
    step: 'configureConnection',
    says: 'the space bar to select “Use the following IP',
    next: '“Local Area Connection 2”',
  },
  { step: 'formatVolume', says: '“Q:”', next: '“Next”' },
  { step: 'onlineResource', says: 'the space bar to select “MSDTC”', next: '“Start”' },
] as const;

it.each(steps)('following the coach by keyboard submits $step', async ({ step, says, next }) => {
  const page = await withCoachBefore(({ type }) => type === step);
  const said: string[] = [];
  while (!said.some((one) => one.includes(says)) || !(await wordsOf(page)).includes(next)) {
    said.push(await obey(page));
    expect(said.length, said.slice(-4).join('\n')).toBeLessThan(PATIENCE);
  }
  expect((await exportRun(page)).log.map(({ command }) => command.type)).toContain(step);
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});

it('the coach continues in the correct context menu and tells you to close any other', async () => {
  const page = await withCoachBefore(({ type }) => type === 'formatVolume');
  const system = page.getByRole('option', { name: /Disk 0/ });
  while (!(await system.isVisible())) await obey(page);
  await system.press('Shift+F10');
  await page.locator('.coach-what', { hasText: 'Press Esc.' }).waitFor();
  await page.keyboard.press('Escape');
  await page.getByRole('option', { name: /Disk 1/ }).press('Shift+F10');
  await page.locator('.coach-what', { hasText: 'Select “New Partition...”.' }).waitFor();
  await obey(page);
  await page.getByRole('dialog', { name: 'New Partition Wizard' }).waitFor();
  await page.context().close();
});

it('the coach tells you to close the connection status dialog after you set the address', async () => {
  const page = await withCoachBefore(({ type }) => type === 'configureConnection');
  const first = page.getByRole('row').filter({ hasText: 'port NIC1' });
  while (!(await first.isVisible())) await obey(page);
  await first.press('Enter');
  await page.getByRole('dialog', { name: 'Local Area Connection Status' }).waitFor();
  const said: string[] = [];
  while (said.at(-1) !== 'Select “Close”.') {
    said.push(await obey(page));
    expect(said.length, said.slice(-4).join('\n')).toBeLessThan(PATIENCE);
  }
  expect((await exportRun(page)).log.at(-1)?.command).toMatchObject({ address: '10.1.0.21' });
  await page.locator('.coach-what', { hasText: 'Local Area Connection 2' }).waitFor();
  await page.context().close();
});
