import type { Locator, Page } from 'playwright-core';
import { expect, inject, it } from 'vitest';
import type { Command } from '#domain';
import { minutes } from '#kernel';
import { createSession } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { axeViolations } from '../support/axe.ts';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { findSeedWithVariant } from '../support/cases.ts';
import { chooseFrom, clockAt, skipAhead } from '../support/play/controls.ts';
import { button } from '../support/play/ui-steps.ts';
import { waitForCoach } from '../support/play/wait-for-coach.ts';
import { exportRun, importRun, openWithFakeClock } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sessionBeforeCommand } from '../support/screens/session-fixtures.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

/** The test fails if a step takes this many instructions. */
const MAX_INSTRUCTIONS = 40;
/** How long a control blinks before "Show me" activates it. */
const BLINK_MS = 700;

const readInstruction = async (page: Page) => (await page.locator('.coach-what').textContent()) ?? '';

/** Opens level 01 just before a command, and asks the coach to name every click. */
async function withCoachBefore(matches: (command: Command) => boolean): Promise<Page> {
  const page = await sharedGamePage();
  await importRun(page, sessionBeforeCommand(matches));
  await chooseFrom(page, 'help', 'Guide me');
  await button(page, 'Show each click').click();
  await button(page, 'Show whole steps').waitFor();
  return page;
}

/** Focuses the highlighted control, follows the instruction by keyboard and returns its text. */
async function followInstruction(page: Page): Promise<string> {
  await page.keyboard.press('F9');
  await waitForCoach(page);
  const what = await readInstruction(page);
  const [, value, inPlace] = /^Type (.+) into “.+”(, replacing)?/.exec(what) ?? [];
  if (inPlace !== undefined) await page.keyboard.press('Control+a');
  if (value === undefined) await page.keyboard.press(/space bar/.test(what) ? 'Space' : 'Enter');
  else await page.keyboard.type(value);
  await waitForCoach(page);
  return what;
}

/**
 * Moving the focus can scroll the list, and scrolling closes a menu, so the key press is repeated. A menu that is
 * already open can belong to another item.
 */
async function openContextMenu(item: Locator, instruction: string): Promise<void> {
  const page = item.page();
  const menu = page.getByRole('menu');
  const tryToOpen = async () => {
    if (await menu.isVisible()) await page.keyboard.press('Escape');
    await menu.waitFor({ state: 'detached' });
    await item.press('Shift+F10');
    await waitForCoach(page);
    return readInstruction(page);
  };
  await expect.poll(tryToOpen, { timeout: 30_000 }).toContain(instruction);
}

it('following the coach by keyboard brings a resource online', async () => {
  const [says, next] = ['the space bar to select “MSDTC”', '“Start”'];
  const page = await withCoachBefore(({ type }) => type === 'onlineResource');
  const instructions: string[] = [];
  while (!instructions.some((one) => one.includes(says)) || !(await readInstruction(page)).includes(next)) {
    instructions.push(await followInstruction(page));
    expect(instructions.length, instructions.slice(-4).join('\n')).toBeLessThan(MAX_INSTRUCTIONS);
  }
  expect((await exportRun(page)).log.map(({ command }) => command.type)).toContain('onlineResource');
  expect(pageProblems(page)).toEqual([]);
});

it('the coach continues in the correct context menu and tells you to close any other', async () => {
  const page = await withCoachBefore(({ type }) => type === 'formatVolume');
  const system = page.getByRole('option', { name: /Disk 0/ });
  while (!(await system.isVisible())) await followInstruction(page);
  await openContextMenu(system, 'Press Esc.');
  await openContextMenu(page.getByRole('option', { name: /Disk 1/ }), 'Select “New Partition...”.');
  await followInstruction(page);
  await page.getByRole('dialog', { name: 'New Partition Wizard' }).waitFor();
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
  expect(instructions).toContainEqual(
    expect.stringContaining('the space bar to select “Use the following IP'),
  );
  expect((await exportRun(page)).log.at(-1)?.command).toMatchObject({ address: '10.1.0.21' });
  await page.locator('.coach-what', { hasText: 'Local Area Connection 2' }).waitFor();
});

it('the coach demonstrates the upgrade of EVS1 and Setup on the second node in level 46', async () => {
  const level = getBuiltInLevel('46-roll-out-service-pack');
  const session = createSession({ level, seed: findSeedWithVariant(level, 'node1-updated') });
  for (const { command } of session.level.reference)
    if (command.type === 'connectCable') session.submit(command);
  session.submit({ type: 'backUpStores', node: 'NODE1', server: 'EVS1', backupType: 'normal' });
  session.advanceTo(minutes(30));
  const page = await openWithFakeClock(await workerBrowser(), inject('baseUrl'));
  await importRun(page, session);
  await chooseFrom(page, 'help', 'Guide me');
  const show = button(page.getByRole('region', { name: 'Coach' }), 'Show me');
  const setup = page.getByRole('dialog', { name: 'Exchange Service Pack Setup' });
  await expect
    .poll(
      async () => {
        if (await setup.getByRole('progressbar').first().isVisible()) return 'started';
        // The button disappears while the coach waits for the simulation.
        if (await show.isVisible()) await show.click({ timeout: 500 }).catch(() => {});
        else if (await clockAt(page, 1).isVisible()) await skipAhead(page);
        await page.clock.fastForward(BLINK_MS);
        return page.getByRole('region', { name: 'Coach' }).textContent();
      },
      { interval: 50, timeout: 90_000 },
    )
    .toBe('started');
  expect((await exportRun(page)).log.slice(2).map(({ command }) => command)).toMatchObject([
    { type: 'offlineGroup', group: 'EVS1' },
    { type: 'moveGroup', group: 'EVS1', to: 'NODE1' },
    { type: 'upgradeVirtualServer', resource: 'EVS1 System Attendant' },
    { type: 'onlineGroup', group: 'EVS1' },
    { type: 'installExchangeServicePack', node: 'NODE2', pack: 2 },
  ]);
  expect(pageProblems(page)).toEqual([]);
});

it('a term in the coach’s reason opens its definition by mouse and keyboard, and the coach stays in place', async () => {
  const page = await sharedGamePage('#/play/00-first-five-minutes?seed=1');
  const coach = page.locator('.coach-bubble');
  const term = coach.locator('.glossary-term').first();
  const definition = page.locator('.glossary-popover');
  await button(coach, 'Guide me').click();
  await page.locator('.coach-mark').first().waitFor();
  for (const open of [() => term.click(), () => term.press('Space')]) {
    await open();
    const place = await coach.boundingBox();
    // A click fails if another element covers its target.
    await definition.locator('p').click();
    expect(await axeViolations(page, '.glossary-popover')).toEqual([]);
    await waitForCoach(page);
    expect(await coach.boundingBox()).toEqual(place);
    expect(await page.locator('.coach-mark').count()).toBeGreaterThan(0);
    await page.keyboard.press('Escape');
    await definition.waitFor({ state: 'detached' });
  }
  expect(pageProblems(page)).toEqual([]);
});

it('the coach asks guiding questions in a case, and only on request', async () => {
  const page = await sharedGamePage('#/play/01-first-cluster?seed=1');
  await chooseFrom(page, 'help', 'Guide me');
  const coach = page.getByRole('region', { name: 'Coach' });
  await coach.waitFor();

  await page.goto(`${inject('baseUrl')}#/brief/28-the-red-light?seed=90210`);
  await page.getByText('Scoring', { exact: true }).click();
  await page.getByText('For gold, you must fix the causes').waitFor();
  await page.getByRole('button', { name: 'Enter the rack room' }).click();
  await page.getByRole('heading', { name: 'Objectives' }).waitFor();
  expect(await coach.count()).toBe(0);

  await chooseFrom(page, 'help', 'Guide me');
  await coach.getByText('Could the cluster survive a failure right now?').waitFor();
  for (let step = 0; step < 3; step++) await page.keyboard.press('Enter');
  await coach.getByText('What differs between the node that works').waitFor();
  expect(await page.locator('.coach-mark').count()).toBe(0);
  expect(await findScreenProblems(page, 'case coach', '.coach-questions')).toEqual([]);
  await page.keyboard.press('Escape');
  await coach.waitFor({ state: 'detached' });
  expect(pageProblems(page)).toEqual([]);
});

it('the wiring list of a case does not reveal a frozen server', async () => {
  // NODE1 has stopped responding before this run starts.
  const page = await sharedGamePage('#/play/27-not-arrived?seed=3');
  await page.getByRole('button', { name: 'Wiring list' }).first().click();
  const status = page.locator('.wiring-device', { hasText: 'NODE1' }).locator('.wiring-status');
  expect(await status.textContent()).toBe('on');
});

it('the coach stays behind a problem report', async () => {
  const page = await withCoachBefore((command) => command.type === 'createCluster');
  await button(page, '☰ Menu').click();
  await page.getByRole('menuitem', { name: 'Report a problem' }).click();
  await page.getByText('Show commands').waitFor();
  await waitForCoach(page);
  expect(await page.locator('dialog .coach').count()).toBe(0);
  await button(page, 'Cancel').click();
  await button(page, 'Show whole steps').click();
});
