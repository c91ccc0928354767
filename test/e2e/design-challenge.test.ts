import type { Page } from 'playwright-core';
import { describe, expect, inject, it } from 'vitest';
import type { Design } from '#domain';
import { createSession, listReferenceDesigns } from '#session';
import values from '../../src/i18n/locales/en/values.json' with { type: 'json' };
import { getBuiltInLevel } from '../levels/support.ts';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { tabAndPress } from '../support/class/pages.ts';
import {
  blockRackScene,
  importText,
  openGamePage,
  waitForPendingWrites,
} from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';

const LEVEL_ID = '55-design-small-office';
const partNames: Readonly<Record<string, string>> = { ...values.model, ...values.card };

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Presses a button that can precede the focus. Tab does not wrap around in a headless browser. */
async function pressFromTop(page: Page, name: string): Promise<void> {
  await page.getByRole('link', { name: /^Skip/ }).focus();
  await tabAndPress(button(page, name));
}

async function openTab(page: Page, name: string): Promise<void> {
  const checked = page.getByRole('navigation').getByRole('radio', { checked: true });
  await page.getByRole('link', { name: /^Skip/ }).focus();
  await tabAndPress(checked, 'Shift');
  while ((await checked.getAttribute('aria-label')) !== name) await page.keyboard.press('ArrowRight');
}

/** Buys the parts in catalog order, so that the focus only moves forward. */
async function buyParts(page: Page, { devices, cards }: Design): Promise<void> {
  const parts = [...devices.map(({ model }) => model), ...cards.map(({ card }) => card)];
  for (const offer of await page.getByRole('button', { name: /^Buy: / }).all()) {
    const label = await offer.getAttribute('aria-label');
    for (const part of parts) if (label === `Buy: ${partNames[part]}`) await tabAndPress(offer);
  }
}

/** Chooses a device in the list by keyboard. */
async function chooseDevice(page: Page, name: string): Promise<void> {
  const list = page.getByLabel('Device', { exact: true });
  await list.press('Home');
  while ((await list.locator('option:checked').textContent()) !== name) await list.press('ArrowDown');
}

/** Tabs through each device's ports, and types the name of the device at the other end of each cable. */
async function connectCables(page: Page, { cables }: Design): Promise<void> {
  let missing = cables;
  for (const device of new Set(
    cables.flatMap(({ from, to }) => [from, to].map((end) => end.split('/')[0])),
  )) {
    await chooseDevice(page, device ?? '');
    for (
      let presses = await page.locator('.challenge-device :is(select, button)').count();
      presses > 0;
      presses--
    ) {
      await page.keyboard.press('Tab');
      const label = await page.evaluate<string | undefined>(
        'document.activeElement.labels?.[0]?.textContent',
      );
      const port = label?.replace(/ (Port )?/, '/').toLowerCase();
      const cable = missing.find(({ from, to }) => [from, to].some((end) => end.toLowerCase() === port));
      if (cable === undefined) continue;
      const [peer = ''] = (cable.from.toLowerCase() === port ? cable.to : cable.from).split('/');
      // A switch offers only other switches. Its remaining cables are connected from the servers.
      if (!(await page.locator(':focus option').allTextContents()).includes(peer)) continue;
      await page.keyboard.type(peer);
      missing = missing.filter((other) => other !== cable);
    }
  }
  expect(missing).toEqual([]);
}

/** Connects every device to the UPS, clears one check box, and undoes each action in one step. */
async function connectAllAndUndo(page: Page): Promise<void> {
  const connected = page.getByRole('checkbox', { checked: true });
  const summary = page.getByText('Connect devices to UPS1');
  await chooseDevice(page, 'UPS1');
  await tabAndPress(summary);
  await tabAndPress(button(page, 'UPS1: Connect all'));
  await expect.poll(() => connected.count()).toBe(7);
  await page
    .getByRole('status')
    .getByText(/^Connected to UPS1: /)
    .waitFor();
  await tabAndPress(connected.first(), 'Space');
  await expect.poll(() => connected.count()).toBe(6);
  for (const count of [7, 0]) {
    await page.keyboard.press('Control+z');
    await expect.poll(() => connected.count()).toBe(count);
  }
  await summary.press('Enter');
  await page.getByRole('link', { name: /^Skip/ }).focus();
}

/** Jumps from the racks to the results, and returns from a playback to the same tab and button. */
async function watchFirstFailure(page: Page): Promise<void> {
  const focused = page.locator(':focus');
  await page.getByRole('button', { name: 'Open wiring list' }).focus();
  await page.keyboard.press('F6');
  expect(await focused.getAttribute('aria-label')).toBe('Results');
  const watch = page.getByRole('button', { name: /^Watch: / }).first();
  await tabAndPress(watch);
  await page.keyboard.press('Shift+F6');
  expect(await focused.getAttribute('aria-label')).toBe('Work area');
  await tabAndPress(button(page, 'Close playback'));
  expect(await focused.getAttribute('aria-label')).toBe(await watch.getAttribute('aria-label'));
  expect(
    await page.getByRole('navigation').getByRole('radio', { checked: true }).getAttribute('aria-label'),
  ).toBe('Rack');
}

describe('a design challenge', () => {
  it('is solved by keyboard, survives a reload and opens in the sandbox', async () => {
    const [reference] = listReferenceDesigns(getBuiltInLevel(LEVEL_ID));
    if (reference === undefined) throw new Error('The challenge has no reference design');
    const page = await openGamePage(await workerBrowser(), inject('baseUrl'));
    await blockRackScene(page);
    await page.goto(`${inject('baseUrl')}#/play/${LEVEL_ID}?seed=1`);
    await tabAndPress(button(page, 'Build and test'));
    await page.getByText('The design has no cluster nodes.').waitFor();

    await openTab(page, 'Parts');
    await buyParts(page, reference.design);
    await openTab(page, 'Design sheet');
    await tabAndPress(button(page, 'Add virtual server'));
    await openTab(page, 'Rack');
    await page.getByText(/Not connected to power: .*NODE2/).waitFor();
    await connectAllAndUndo(page);
    await connectCables(page, reference.design);
    await chooseDevice(page, 'UPS1');
    await page.getByText('If its feed fails, the battery supplies 1,550 W for 68 min.').waitFor();
    await page.keyboard.press('Control+Enter');
    await page.getByText('Largest risk:').waitFor();
    await watchFirstFailure(page);
    await page.keyboard.press('?');
    await page.getByRole('dialog').getByText('Build and test the design').waitFor();
    const problems = [...(await findScreenProblems(page, 'challenge help', 'dialog'))];
    await page.keyboard.press('Escape');
    problems.push(...(await findScreenProblems(page, 'challenge results')));
    // The tabs are checked last, when no notice of an edit floats above them.
    await openTab(page, 'Parts');
    problems.push(...(await findScreenProblems(page, 'challenge parts')));
    await openTab(page, 'Design sheet');
    problems.push(...(await findScreenProblems(page, 'challenge sheet', '.challenge-sheet')));
    await openTab(page, 'Results');
    problems.push(...(await findScreenProblems(page, 'challenge results tab', '.challenge-results')));
    expect(problems).toEqual([]);

    await pressFromTop(page, 'Restore design 1');
    await page.getByText('The design has no cluster nodes.').waitFor();
    await pressFromTop(page, 'Restore design 2');
    await pressFromTop(page, 'Open in sandbox');
    await button(page, 'Inject fault').waitFor();
    await tabAndPress(page.getByRole('button', { name: 'Names and addresses' }));
    await page.getByText('Public 10.1.0.22').waitFor();
    await waitForPendingWrites(page);
    await page.reload();
    await tabAndPress(page.getByRole('link', { name: 'Back to challenge' }));
    await page.getByText('Largest risk:').waitFor();

    await pressFromTop(page, 'Submit design');
    await page.getByText('Design 2 earns gold.').waitFor();
    await tabAndPress(button(page, 'Submit'));
    await page.waitForURL(/#\/debrief\//);
    await page.getByRole('main').getByText('Gold').first().waitFor();
    await button(page, 'Open in sandbox').click();
    await page.getByRole('link', { name: 'Back to challenge' }).click();
    await page.getByRole('main').getByText('Gold').first().waitFor();
    await page.goto(`${inject('baseUrl')}#/play/${LEVEL_ID}?seed=2`);
    await pressFromTop(page, 'Start from that design');
    await page.getByRole('option', { name: 'NODE2' }).first().waitFor({ state: 'attached' });
    await page.goto(`${inject('baseUrl')}#/play/56-design-virtual-servers`);
    await page.getByText('You can adapt your design from “Design for a law firm”').waitFor();
    await pressFromTop(page, 'Start from that design');
    await page.getByRole('option', { name: 'NODE2' }).first().waitFor({ state: 'attached' });
    expect(pageProblems(page).filter((problem) => !/scene|ERR_FAILED/.test(problem))).toEqual([]);
    await page.context().close();
  });

  it('lists the failures of one maintenance state', async () => {
    const level = getBuiltInLevel('60-design-for-maintenance');
    const session = createSession({ level, seed: 1 });
    for (const { design } of listReferenceDesigns(level).slice(0, 1))
      session.submit({ type: 'loadDesign', design });
    const page = await sharedDesktopPage('#/course');
    await importText(page, JSON.stringify(session.save()));
    await button(page, 'Build and test').click();
    await page.getByText('Largest risk:').waitFor();
    const rows = page.locator('.design-trials tbody tr');
    const countRows = async () => [await rows.count(), await rows.getByText('during maintenance').count()];
    const [total = 0, inMaintenance = 0] = await countRows();
    const filter = page.locator('.design-trials').getByLabel('Show');
    await filter.selectOption({ label: 'Normal operation' });
    expect(await countRows()).toEqual([total - inMaintenance, 0]);
    await filter.selectOption({ label: 'Maintenance of NODE1' });
    const [shown = 0, ofNode = 0] = await countRows();
    expect(shown).toBe(ofNode);
    expect(ofNode).toBeGreaterThan(0);
    expect(ofNode).toBeLessThan(inMaintenance);
  });
});
