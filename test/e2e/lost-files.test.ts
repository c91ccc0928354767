import type { Browser, Page } from 'playwright-core';
import { afterEach, beforeAll, beforeEach, describe, expect, inject, it } from 'vitest';
import { workerBrowser } from '../support/browser.ts';
import { Desk } from '../support/screens/desk.ts';
import { before as until } from '../support/screens/saves.ts';
import { goAnew, importRun, LEVEL, visit } from '../support/screens/visitor.ts';

/** Aborts requests for the matching files until `restore` is called, as if the browser were offline. */
async function lose(page: Page, files: RegExp): Promise<{ restore: () => Promise<void> }> {
  let refused = 0;
  await page.route(files, (route) => {
    refused += 1;
    return route.abort('internetdisconnected');
  });
  return {
    restore: async () => {
      // The test proves nothing unless a request was actually blocked.
      expect(refused).toBeGreaterThan(0);
      await page.unroute(files);
    },
  };
}

/**
 * Browsers may cache a failed module import permanently. Every kind of file must still load after
 * reconnecting.
 */
describe('after a failed download', () => {
  let browser: Browser;
  let page: Page;
  beforeAll(async () => {
    browser = await workerBrowser();
  });
  beforeEach(async () => {
    page = await visit(browser, inject('baseUrl'));
  });
  afterEach(() => page.context().close());

  const go = (hash: string) => page.evaluate(`location.hash = ${JSON.stringify(hash)}`);
  const rebuild = () => page.getByRole('button', { name: 'Reload view' }).click();

  const roomStands = () =>
    page.waitForFunction(() => performance.getEntriesByName('room-playable').length > 0);

  it.each([
    { kind: 'a screen', files: /briefing-screen[^/]*\.js$/ },
    { kind: 'a locale file', files: /en-game[^/]*\.js$/ },
    { kind: 'the level', files: /01-first-cluster[^/]*\.js$/ },
    { kind: 'a shared chunk', files: /room[^/]*\.js$/ },
  ])('$kind loads when the view is reloaded', async ({ files }) => {
    const lost = await lose(page, files);
    await go(`#/brief/${LEVEL}`);
    await page.getByRole('button', { name: 'Reload view' }).waitFor();
    await lost.restore();
    await rebuild();
    await page.getByText('Enter the rack room').waitFor();
  });

  it.each([
    { kind: 'the code', files: /consoles[^/]*\.js$/ },
    { kind: 'the style sheet', files: /console-[^/]*\.css$/ },
  ])('$kind for the server screens loads when the view is reloaded', async ({ files }) => {
    await importRun(
      page,
      until((command) => command.type === 'createCluster'),
    );
    const lost = await lose(page, files);
    await page.getByRole('complementary').getByRole('button', { name: 'NODE1 screen' }).click();
    await page.getByRole('button', { name: 'Reload view' }).waitFor();
    await lost.restore();
    await rebuild();
    await new Desk(page).start('Administrative Tools', 'Disk Management');
    await page.getByRole('listbox', { name: 'Disks on NODE1' }).waitFor();
    const styles = await page.evaluate('Array.from(document.styleSheets, ({ href }) => href)');
    expect(styles).toContainEqual(expect.stringMatching(/console-[^/]*\.css$/));
  });

  it('the rack room code loads when the room is reentered', async () => {
    const lost = await lose(page, /scene[^/]*\.js$/);
    await go(`#/play/${LEVEL}?seed=7`);
    await page.locator('.room-unavailable').waitFor();
    await lost.restore();
    await go('#/course');
    await page.locator('.room-unavailable').waitFor({ state: 'detached' });
    await go(`#/play/${LEVEL}`);
    await roomStands();
  });

  it('the rack room code for a direct link loads when the page is reloaded', async () => {
    const lost = await lose(page, /scene[^/]*\.js$/);
    await goAnew(page, inject('baseUrl'), `#/play/${LEVEL}?seed=7`);
    const reload = page.locator('.room-unavailable').getByRole('button', { name: 'Reload page' });
    await reload.waitFor();
    await lost.restore();
    // Use the keyboard, because the fallback wiring list covers the button.
    await reload.press('Enter');
    await roomStands();
  });

  it.each([
    { kind: 'the code', files: /howler[^/]*\.js$/ },
    { kind: 'the file', files: /sprite\.wav$/ },
  ])('$kind for audio loads on the next user gesture', async ({ files }) => {
    await go(`#/play/${LEVEL}?seed=7`);
    await page.getByRole('radiogroup').waitFor();
    const lost = await lose(page, files);
    const failed = page.waitForEvent('requestfailed', (request) => files.test(request.url()));
    const heard = page.waitForResponse((response) => response.ok() && response.url().endsWith('sprite.wav'));
    await page.keyboard.press('Shift');
    await failed;
    await lost.restore();
    await expect
      .poll(
        async () => {
          await page.keyboard.press('Shift');
          return Promise.race([heard.then(() => true), page.waitForTimeout(200).then(() => false)]);
        },
        { timeout: 30_000 },
      )
      .toBe(true);
  });
});
