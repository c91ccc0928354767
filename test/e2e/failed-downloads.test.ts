import { readFileSync } from 'node:fs';
import type { Browser, Page } from 'playwright-core';
import { afterEach, beforeAll, beforeEach, describe, expect, inject, it } from 'vitest';
import { workerBrowser } from '../support/browser.ts';
import { replayWithCli } from '../support/play/exported-run.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import {
  DEFAULT_LEVEL_ID,
  exportRun,
  importRun,
  openGamePage,
  reloadAtRoute,
} from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sessionBeforeCommand as until } from '../support/screens/session-fixtures.ts';

/** Aborts requests for the matching files until `restore` is called, as if the browser were offline. */
async function blockFiles(page: Page, files: RegExp): Promise<{ restore: () => Promise<void> }> {
  let aborted = 0;
  await page.route(files, (route) => {
    aborted += 1;
    return route.abort('internetdisconnected');
  });
  return {
    restore: async () => {
      // The test proves nothing unless a request was actually blocked.
      expect(aborted).toBeGreaterThan(0);
      await page.unroute(files);
    },
  };
}

describe('after a failed download', () => {
  let browser: Browser;
  let page: Page;
  beforeAll(async () => {
    browser = await workerBrowser();
  });
  beforeEach(async () => {
    page = await openGamePage(browser, inject('baseUrl'));
  });
  afterEach(() => page.context().close());

  const go = (hash: string) => page.evaluate(`location.hash = ${JSON.stringify(hash)}`);
  const reloadView = () => page.getByRole('button', { name: 'Reload view' }).click();

  const waitForPlayableRoom = () =>
    page.waitForFunction(() => performance.getEntriesByName('room-playable').length > 0);

  it.each([
    { kind: 'a screen', files: /briefing-screen[^/]*\.js$/ },
    { kind: 'a locale file', files: /en-game-texts[^/]*\.js$/ },
    { kind: 'the level', files: /01-first-cluster[^/]*\.js$/ },
    { kind: 'a shared chunk', files: /room[^/]*\.js$/ },
  ])('$kind loads when the view is reloaded', async ({ files }) => {
    const blocked = await blockFiles(page, files);
    await go(`#/brief/${DEFAULT_LEVEL_ID}`);
    await page.getByRole('button', { name: 'Reload view' }).waitFor();
    await blocked.restore();
    await reloadView();
    await page.getByText('Enter the rack room').waitFor();
  });

  it('the server screens load when the view is reloaded', async () => {
    await importRun(
      page,
      until((command) => command.type === 'createCluster'),
    );
    const blocked = await blockFiles(page, /consoles[^/]*\.js$/);
    await page.getByRole('button', { name: 'NODE1 screen' }).click();
    await page.getByRole('button', { name: 'Reload view' }).waitFor();
    await blocked.restore();
    await reloadView();
    await new DesktopDriver(page).start('Administrative Tools', 'Disk Management');
    await page.getByRole('listbox', { name: 'Disks on NODE1' }).waitFor();
  });

  it('a problem report is saved without a request, and replays to the same hash', async () => {
    await importRun(
      page,
      until((command) => command.type === 'createCluster'),
    );
    const { hash } = await exportRun(page);
    const dialog = page.getByRole('dialog', { name: 'Report a problem' });
    await page.getByRole('button', { name: '☰ Menu' }).click();
    await page.getByRole('menuitem', { name: 'Report a problem' }).click();
    await dialog.getByRole('checkbox', { name: /^Include the run/ }).uncheck();
    await dialog.getByText('Not included.').waitFor();
    await dialog.getByRole('button', { name: 'Cancel' }).click();

    const blocked = await blockFiles(page, /./);
    await go('#/exams');
    await page.getByRole('heading', { name: /^Display error/ }).waitFor();
    await page.getByRole('button', { name: 'Report a problem' }).click();
    await dialog.getByText(`Level: ${DEFAULT_LEVEL_ID}, mode: solo`).waitFor();
    const download = page.waitForEvent('download');
    await dialog.getByRole('button', { name: 'Save report' }).click();
    const path = await (await download).path();
    expect(readFileSync(path, 'utf8')).not.toContain(new URL(page.url()).host);
    expect(await replayWithCli(path)).toMatchObject({
      hash,
      problem: { screen: 'exams', error: expect.stringContaining('Failed to fetch') },
    });
    await blocked.restore();
    await page.getByRole('button', { name: 'Report a problem' }).click();
    await dialog.getByText('Show commands').click();
    expect(await findScreenProblems(page, 'problem report', 'dialog')).toEqual([]);
    await page.keyboard.press('Escape');
    await go('#/settings');
    await page.getByText(/^Version [\d.]+, build [\da-f]{8}$/).waitFor();
  });

  it('the side panels load when the view is reloaded', async () => {
    const blocked = await blockFiles(page, /panels[^/]*\.js$/);
    await go(`#/play/${DEFAULT_LEVEL_ID}?seed=7`);
    await page.getByRole('button', { name: 'Reload view' }).waitFor();
    await blocked.restore();
    await reloadView();
    await page.getByRole('complementary').waitFor();
  });

  it('the rack room code loads when the room is reentered', async () => {
    const blocked = await blockFiles(page, /scene[^/]*\.js$/);
    await go(`#/play/${DEFAULT_LEVEL_ID}?seed=7`);
    await page.locator('.room-unavailable').waitFor();
    await blocked.restore();
    await go('#/course');
    await page.locator('.room-unavailable').waitFor({ state: 'detached' });
    await go(`#/play/${DEFAULT_LEVEL_ID}`);
    await waitForPlayableRoom();
  });

  it('the rack room code for a direct link loads when the page is reloaded', async () => {
    const blocked = await blockFiles(page, /scene[^/]*\.js$/);
    await reloadAtRoute(page, inject('baseUrl'), `#/play/${DEFAULT_LEVEL_ID}?seed=7`);
    const reload = page.locator('.room-unavailable').getByRole('button', { name: 'Reload page' });
    await reload.waitFor();
    await blocked.restore();
    // Use the keyboard, because the fallback wiring list covers the button.
    await reload.press('Enter');
    await waitForPlayableRoom();
  });

  it.each([
    { kind: 'the code', files: /howler[^/]*\.js$/ },
    { kind: 'the file', files: /sprite\.wav$/ },
  ])('$kind for audio loads on the next user gesture', async ({ files }) => {
    await go(`#/play/${DEFAULT_LEVEL_ID}?seed=7`);
    await waitForPlayableRoom();
    const blocked = await blockFiles(page, files);
    const failed = page.waitForEvent('requestfailed', (request) => files.test(request.url()));
    let isAudioLoaded = false;
    page.on('response', (response) => {
      isAudioLoaded ||= response.ok() && response.url().endsWith('sprite.wav');
    });
    await page.keyboard.press('Shift');
    await failed;
    await blocked.restore();
    await expect
      .poll(
        async () => {
          await page.keyboard.press('Shift');
          return isAudioLoaded;
        },
        { timeout: 30_000 },
      )
      .toBe(true);
  });
});
