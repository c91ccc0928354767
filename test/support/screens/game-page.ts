import { readFileSync } from 'node:fs';
import type { Browser, Locator, Page } from 'playwright-core';
import type { SaveFile, Session } from '#session';
import { newPage, waitForFrames } from '../browser.ts';

/** The default level for screen tests. */
export const DEFAULT_LEVEL_ID = '01-first-cluster';

/** Opens the game with empty storage at a route such as `#/course`. */
export async function openGamePage(browser: Browser, baseUrl: string, hash = '#/'): Promise<Page> {
  const page = await newPage(browser, { reducedMotion: true });
  await page.goto(`${baseUrl}${hash}`);
  await page.getByRole('main').waitFor();
  return page;
}

/** Like `openGamePage`, but without the racks, and `page.clock` can advance the page's timers. */
export async function openWithFakeClock(browser: Browser, baseUrl: string, hash = '#/'): Promise<Page> {
  const page = await newPage(browser, { reducedMotion: true });
  await turnOffRackRoom(page);
  await page.clock.install();
  await page.goto(`${baseUrl}${hash}`);
  await page.getByRole('main').waitFor();
  return page;
}

/** Replaces the rack room with a module that throws. Unlike a blocked request, that is not a page problem. */
export async function turnOffRackRoom(page: Page): Promise<void> {
  const body = 'throw new Error("The rack room is turned off in this test");';
  await page.route('**/scene*.js', (route) => route.fulfill({ contentType: 'text/javascript', body }));
}

/** Opens a route with a full page load, as an external link would. */
export async function reloadAtRoute(page: Page, baseUrl: string, hash: string): Promise<void> {
  await page.goto('about:blank');
  await page.goto(`${baseUrl}${hash}`);
}

/** Opens the replay and the sections of a debrief, except the failure test, which starts more simulations. */
export async function expandDebrief(page: Page): Promise<void> {
  await page.locator('.debrief-sections, #design-scores').waitFor();
  // The debrief of a design challenge has no closed sections.
  if (await page.locator('#design-scores').isVisible()) return;
  const closed = page.locator('.debrief-sections > details:not([open], #debrief-failureTest) > summary');
  while ((await closed.count()) > 0) await closed.first().press('Enter');
  await page.getByRole('slider', { name: 'Timeline' }).press('Enter');
}

/** Imports a run and waits for the rack room, or for the debrief with all of its sections open. */
export async function importRun(page: Page, session: Session): Promise<void> {
  await importText(page, JSON.stringify(session.save()));
  const ended = session.frame().world.goal.outcome !== 'running';
  // If the level has another run, the import asks before it opens this one.
  const open = page.getByRole('button', { name: 'Open imported run' });
  await open.or(page.locator('body:not(:has(input[type=file][accept*=json]))')).waitFor();
  if (await open.isVisible()) await open.click();
  await page.waitForURL(ended ? /#\/debrief\// : /#\/(?:play|sandbox)\//);
  if (ended) await expandDebrief(page);
  else await page.locator('.play .top').waitFor();
}

/**
 * Blocks the rack room scene. Rendering it is the page's main cost and does not affect the panels above it.
 */
export async function blockRackScene(page: Page): Promise<void> {
  // `page.route` would turn off the HTTP cache and send every request through this process.
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Network.enable');
  await devTools.send('Network.setBlockedURLs', { urls: ['*/scene*.js'] });
}

/** Exports the run from the game menu and returns the save file. */
export async function exportRun(page: Page): Promise<SaveFile> {
  await page.getByRole('button', { name: '☰ Menu' }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: 'Export run' }).click();
  return JSON.parse(readFileSync(await (await download).path(), 'utf8')) as SaveFile;
}

/** Imports `text` as a save file. */
export const importText = (page: Page, text: string): Promise<void> =>
  importFile(page, { name: 'run.json', mimeType: 'application/json', buffer: Buffer.from(text) });

/** Selects a file for **Import file**. From the title page, this first opens the settings. */
export async function importFile(page: Page, file: Parameters<Locator['setInputFiles']>[0]): Promise<void> {
  await page.evaluate(`if (['', '#/'].includes(location.hash)) location.hash = '#/settings'`);
  await page.locator('input[type=file][accept*=json]').setInputFiles(file);
}

/** Writes a value to IndexedDB to simulate an earlier visit. Reload the page for it to take effect. */
export async function seedBrowserStore(page: Page, key: string, value: unknown): Promise<void> {
  await page.evaluate(`new Promise((done, fail) => {
    const open = indexedDB.open('cluster-room');
    open.onerror = () => fail(open.error);
    open.onsuccess = () => {
      const write = open.result.transaction('kept', 'readwrite');
      write.objectStore('kept').put(${JSON.stringify(value)}, ${JSON.stringify(key)});
      write.oncomplete = () => { open.result.close(); done(); };
      write.onerror = () => fail(write.error);
    };
  })`);
}

/**
 * Waits until the browser store stops changing, because a reload would abort its writes. A read waits only for
 * the write in progress, and the page can have more in its queue.
 */
export async function waitForPendingWrites(page: Page): Promise<void> {
  const read = () =>
    page.evaluate(`new Promise((done) => {
      const open = indexedDB.open('cluster-room');
      open.onsuccess = () => {
        const all = open.result.transaction('kept').objectStore('kept').getAll();
        all.onsuccess = () => done(JSON.stringify(all.result));
        open.result.close();
      };
    })`);
  let [before, after] = [await read(), await read()];
  while (before !== after) [before, after] = [after, await read()];
}

/** Waits until the stored run contains the commands. Leaving the page sooner could lose the last write. */
export async function waitForAutosave(page: Page, levelId = DEFAULT_LEVEL_ID, commands = 1): Promise<void> {
  const hasCommand = `new Promise((done) => {
    const open = indexedDB.open('cluster-room');
    open.onsuccess = () => {
      const read = open.result.transaction('kept').objectStore('kept').get('run:${levelId}');
      read.onsuccess = () => { open.result.close(); done((read.result?.save.log.length ?? 0) >= ${commands}); };
    };
  })`;
  while (!(await page.evaluate(hasCommand))) await waitForFrames(page);
}

/** Creates the storage record for a run of the default level. */
export function runRecord(save: unknown, outcome: 'running' | 'won' | 'lost' = 'running') {
  return { version: 1, levelId: DEFAULT_LEVEL_ID, save, outcome, hints: {}, updatedAt: 1 };
}
