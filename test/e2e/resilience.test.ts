import type { Page } from 'playwright-core';
import { describe, expect, inject, it } from 'vitest';
import { ms } from '#kernel';
import { getBuiltInLevel } from '../levels/support.ts';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { startFailingSession } from '../support/failing-session.ts';
import { clockAt, openWiringList, setSpeed } from '../support/play/controls.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import {
  DEFAULT_LEVEL_ID,
  exportRun,
  importRun,
  openGamePage,
  waitForAutosave,
} from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sessionNearEvent, sessionBeforeCommand as until } from '../support/screens/session-fixtures.ts';
import { sharedDesktopPage, sharedGamePage } from '../support/screens/shared-page.ts';

const MARKUP = '<img src=x onerror="document.title=1">';
/** Names cannot contain angle brackets, but they can contain HTML entities. */
const ESCAPED = '&lt;b&gt;Marked&lt;/b&gt;';
const SECOND_MS = 1000;

/** Returns the displayed time in seconds since midnight. */
async function clockOf(page: Page): Promise<number> {
  const text = (await page.locator('.top-clock dd').textContent()) ?? '';
  const [h = 0, m = 0, s = 0] = text.split(':').map(Number);
  return h * 3600 + m * 60 + s;
}

describe('a running game', () => {
  it('resumes after a reload and loses at most one second', async () => {
    const page = await sharedGamePage();
    await importRun(
      page,
      until((command) => command.type === 'createCluster'),
    );
    await openWiringList(page);
    await page.getByRole('button', { name: 'Unplug NODE1 · NIC1', exact: true }).click();
    await page.getByText('15 cables are connected.').waitFor();
    await page.getByRole('button', { name: 'Names and addresses' }).click();
    await setSpeed(page, '10×');
    const startTime = await clockOf(page);
    await expect.poll(() => clockOf(page), { timeout: 30_000 }).toBeGreaterThan(startTime + 20);
    const [left, leftAt] = [await clockOf(page), Date.now()];
    await page.reload();
    await page.getByText('15 cables are connected.').waitFor();
    // At 10x speed, each real second is ten simulated seconds. The clock may also have run until the page
    // unloaded.
    const lag = 10 * (1 + (Date.now() - leftAt) / SECOND_MS);
    expect(Math.abs((await clockOf(page)) - left)).toBeLessThanOrEqual(lag);
    // The Names and addresses panel stays open, and its shortcut key closes it.
    const address = page.getByRole('button', { name: 'Copy 10.1.0.31' });
    await address.waitFor();
    await page.keyboard.press('p');
    await address.waitFor({ state: 'hidden' });
    // Shortcuts also work while the speed control has the focus.
    await setSpeed(page, '10×');
    await page.keyboard.press('Space');
    await clockAt(page, 'paused').waitFor();
    expect(pageProblems(page)).toEqual([]);
  });

  it('stops the clock, explains the error and keeps the run if the engine throws', async () => {
    const page = await openGamePage(await workerBrowser(), inject('baseUrl'));
    await importRun(page, startFailingSession(getBuiltInLevel(DEFAULT_LEVEL_ID), 5 * SECOND_MS));
    await openWiringList(page);
    await page
      .getByRole('button', { name: /^Unplug / })
      .first()
      .click();
    await setSpeed(page, '10×');
    await page
      .getByRole('alert')
      .getByText('The simulation has stopped because of an internal error')
      .waitFor();
    await clockAt(page, 'paused').waitFor();
    expect(await findScreenProblems(page, 'engine-error', '.banners')).toEqual([]);
    await waitForAutosave(page);
    await page.reload();
    expect((await exportRun(page)).log).toMatchObject([{ command: { type: 'disconnectCable' } }]);
    await page.context().close();
  });

  it('shows markup in names as text', async () => {
    const page = await sharedDesktopPage();
    const session = sessionNearEvent('fault.struck', -5000);
    const result = session.submit({
      type: 'createGroup',
      group: ESCAPED,
      description: MARKUP,
      preferredOwners: [],
    });
    expect(result.ok).toBe(true);
    session.advanceTo(ms(session.frame().world.now + SECOND_MS));
    await importRun(page, session);
    const desk = new DesktopDriver(page);
    await desk.openScreen('NODE2');
    await desk.start('Administrative Tools', 'Cluster Administrator');
    await desk.press('OK');
    const tree = page.getByRole('treegrid');
    await tree.getByText(ESCAPED, { exact: true }).waitFor();
    await tree.getByRole('row', { name: 'Groups', exact: true }).first().click();
    await page.getByText(MARKUP, { exact: true }).first().waitFor();
    expect(await page.locator('img[src=x]').count()).toBe(0);
    expect(await page.title()).not.toBe('1');
    expect(pageProblems(page)).toEqual([]);
  });

  it('survives a console rendering error and can reopen the console', async () => {
    const page = await openGamePage(await workerBrowser(), inject('baseUrl'));
    await importRun(
      page,
      until((command) => command.type === 'createCluster'),
    );
    // Each console is a separate chunk. Blocking it makes the window throw while rendering.
    await page.route(/disk-management.*\.js/, (route) => route.abort('internetdisconnected'));
    const desk = new DesktopDriver(page);
    await desk.openScreen('NODE1');
    await desk.start('Administrative Tools', 'Disk Management');
    await page
      .getByText('Disk Management has stopped working. The servers and your game are not affected.')
      .waitFor();
    const at = await clockOf(page);
    await setSpeed(page, '10×');
    await expect.poll(() => clockOf(page), { timeout: 30_000 }).toBeGreaterThan(at + 5);
    await page.unroute(/disk-management.*\.js/);
    await desk.press('Reopen');
    await page.getByRole('listbox', { name: 'Disks on NODE1' }).waitFor();
    await page.context().close();
  });
});
