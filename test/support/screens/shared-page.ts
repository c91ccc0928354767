import type { Page, ViewportSize } from 'playwright-core';
import { inject } from 'vitest';
import { clearPageProblems } from '../browser.ts';
import { createPageLender } from '../page-lender.ts';
import { turnOffRackRoom } from './game-page.ts';

/*
 * Loading and compiling the game takes longer than most tests, so the tests in a worker share two pages. A
 * test receives the page with empty storage and default settings. It must not close the page or patch it.
 */

const borrowGamePage = createPageLender({ load: loadGame, reset: leaveScreen });
const borrowDesktopPage = createPageLender({ load: loadGameWithoutRackRoom, reset: leaveScreen });

/** Returns the shared page at a route such as `#/course`. */
export const sharedGamePage = (hash = '#/', viewport?: ViewportSize): Promise<Page> =>
  openRoute(borrowGamePage, hash, viewport);

/**
 * Like `sharedGamePage`, but the page draws neither the racks nor the cluster view, and a run opens with the
 * wiring list. Use it for tests of consoles and panels, which would otherwise pay for every canvas frame.
 */
export const sharedDesktopPage = (hash = '#/'): Promise<Page> => openRoute(borrowDesktopPage, hash);

async function openRoute(
  borrowPage: () => Promise<Page>,
  hash: string,
  viewport?: ViewportSize,
): Promise<Page> {
  const page = await borrowPage();
  if (viewport !== undefined) await page.setViewportSize(viewport);
  await page.evaluate(deleteStoredData);
  clearPageProblems(page);
  await page.goto(`${inject('baseUrl')}${hash}`);
  // The settings screen has its own import button, which `importRun` must not find.
  await page.locator('main.settings').waitFor({ state: 'detached' });
  return page;
}

async function loadGame(page: Page): Promise<void> {
  await page.goto(inject('baseUrl'));
}

async function loadGameWithoutRackRoom(page: Page): Promise<void> {
  await turnOffRackRoom(page);
  await loadGame(page);
}

/** Opens a screen that shows no stored runs. Then closes the run, which stays in memory. */
async function leaveScreen(page: Page): Promise<void> {
  await page.evaluate("location.hash = '#/settings'");
  await page.locator('main.settings').waitFor();
  await page.evaluate(closeActiveRun);
}

/** Runs in the page. The game keeps three values in memory, and resets them when another tab reports a change. */
async function deleteStoredData(): Promise<void> {
  sessionStorage.clear();
  performance.clearMarks();
  await new Promise((done, fail) => {
    const open = indexedDB.open('cluster-room');
    open.onerror = () => fail(open.error);
    open.onsuccess = () => {
      const write = open.result.transaction('kept', 'readwrite');
      write.objectStore('kept').clear();
      write.oncomplete = done;
      write.onerror = () => fail(write.error);
      open.result.close();
    };
  });
  for (const key of ['settings', 'progress', 'own-levels'])
    new BroadcastChannel(`cluster-room:${key}`).postMessage(null);
  do await new Promise(requestAnimationFrame);
  while (!/^en(?!-XA)/.test(document.documentElement.lang));
}

/** Runs in the page. The game saves and closes its run when another tab requests the run's lock. */
async function closeActiveRun(): Promise<void> {
  for (const { name = '' } of (await navigator.locks.query()).held ?? []) {
    const levelId = name.replace('cluster-room:', '');
    new BroadcastChannel('cluster-room:wanted').postMessage({ levelId, isUrgent: true });
    await navigator.locks.request(name, { signal: AbortSignal.timeout(60_000) }, () => {});
  }
}
