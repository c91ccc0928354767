import type { Page } from 'playwright-core';
import { expect, inject, it } from 'vitest';
import type { Command } from '#domain';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { exportRun, importRun, openGamePage } from '../support/screens/game-page.ts';
import { sessionBeforeCommand } from '../support/screens/session-fixtures.ts';

/** The coach polls the page every 200 ms. */
const COACH_WAIT_MS = 400;
/** The test fails if a step takes this many instructions. */
const MAX_INSTRUCTIONS = 40;

const readInstruction = async (page: Page) => (await page.locator('.coach-what').textContent()) ?? '';

async function withCoachBefore(matches: (command: Command) => boolean): Promise<Page> {
  const page = await openGamePage(await workerBrowser(), inject('baseUrl'));
  await importRun(page, sessionBeforeCommand(matches));
  await page.getByRole('button', { name: 'Yes, show me' }).press('Enter');
  await page.locator('.coach-bubble').waitFor();
  return page;
}

/** Focuses the highlighted control, follows the instruction by keyboard and returns its text. */
async function followInstruction(page: Page): Promise<string> {
  await page.keyboard.press('F9');
  await page.waitForTimeout(COACH_WAIT_MS);
  const what = await readInstruction(page);
  const [, value, inPlace] = /^Type (.+) into “.+”(, replacing)?/.exec(what) ?? [];
  if (inPlace !== undefined) await page.keyboard.press('Control+a');
  if (value === undefined) await page.keyboard.press(/space bar/.test(what) ? 'Space' : 'Enter');
  else await page.keyboard.type(value);
  await page.waitForTimeout(COACH_WAIT_MS);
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
  const instructions: string[] = [];
  while (!instructions.some((one) => one.includes(says)) || !(await readInstruction(page)).includes(next)) {
    instructions.push(await followInstruction(page));
    expect(instructions.length, instructions.slice(-4).join('\n')).toBeLessThan(MAX_INSTRUCTIONS);
  }
  expect((await exportRun(page)).log.map(({ command }) => command.type)).toContain(step);
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});

it('the coach continues in the correct context menu and tells you to close any other', async () => {
  const page = await withCoachBefore(({ type }) => type === 'formatVolume');
  const system = page.getByRole('option', { name: /Disk 0/ });
  while (!(await system.isVisible())) await followInstruction(page);
  await system.press('Shift+F10');
  await page.locator('.coach-what', { hasText: 'Press Esc.' }).waitFor();
  await page.keyboard.press('Escape');
  await page.getByRole('option', { name: /Disk 1/ }).press('Shift+F10');
  await page.locator('.coach-what', { hasText: 'Select “New Partition...”.' }).waitFor();
  await followInstruction(page);
  await page.getByRole('dialog', { name: 'New Partition Wizard' }).waitFor();
  await page.context().close();
});

it('the coach tells you to close the connection status dialog after you set the address', async () => {
  const page = await withCoachBefore(({ type }) => type === 'configureConnection');
  const first = page.getByRole('row').filter({ hasText: 'port NIC1' });
  while (!(await first.isVisible())) await followInstruction(page);
  await first.press('Enter');
  await page.getByRole('dialog', { name: 'Local Area Connection Status' }).waitFor();
  const instructions: string[] = [];
  while (instructions.at(-1) !== 'Select “Close”.') {
    instructions.push(await followInstruction(page));
    expect(instructions.length, instructions.slice(-4).join('\n')).toBeLessThan(MAX_INSTRUCTIONS);
  }
  expect((await exportRun(page)).log.at(-1)?.command).toMatchObject({ address: '10.1.0.21' });
  await page.locator('.coach-what', { hasText: 'Local Area Connection 2' }).waitFor();
  await page.context().close();
});
