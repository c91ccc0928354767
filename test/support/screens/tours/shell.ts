import type { Page } from 'playwright-core';
import { expect, inject } from 'vitest';
import { VIEWPORTS, workerBrowser } from '../../browser.ts';
import { revealLab } from '../course-map.ts';
import {
  DEFAULT_LEVEL_ID,
  importRun,
  importText,
  openGamePage,
  reloadAtRoute,
  runRecord,
  seedBrowserStore,
} from '../game-page.ts';
import { switchPageLanguage } from '../screen-problems.ts';
import { lostSession, saveFileFor, sessionBeforeCommand, wonSession } from '../session-fixtures.ts';
import { pageTour, type ScreenTour } from './tour.ts';

const progressWithMedal = {
  [DEFAULT_LEVEL_ID]: { medal: 'gold', bestLostUserMs: 56_493_000, runs: 3, wins: 2 },
};
const halfwaySave = () => saveFileFor(sessionBeforeCommand(({ type }) => type === 'createCluster'));

/** Follows a link to a route and waits for the next screen's main heading. */
async function goToRoute(page: Page, baseUrl: string, hash: string): Promise<void> {
  const heading = page.getByRole('heading', { level: 1 });
  const previous = (await heading.textContent()) ?? '';
  await page.goto(`${baseUrl}${hash}`);
  await heading.filter({ hasNotText: previous }).waitFor();
}

/** Loads a route and waits for its main heading. */
async function openRoute(page: Page, baseUrl: string, hash: string): Promise<void> {
  await reloadAtRoute(page, baseUrl, hash);
  await page.getByRole('heading', { level: 1 }).waitFor();
}

/** Tours that reload the game or block its files do not use the shared page. */
const openOwnPage = async (hash?: string) => openGamePage(await workerBrowser(), inject('baseUrl'), hash);

const firstVisit = pageTour('First visit', async (page, check, baseUrl) => {
  await check('title');
  await importText(page, '{"format": "cluster-room-sa');
  await page.getByRole('alert').waitFor();
  await check('settings, truncated file');
  await goToRoute(page, baseUrl, '#/course');
  await check('course');
  await goToRoute(page, baseUrl, '#/course/library');
  await page.getByRole('searchbox').fill('no such level');
  await check('course, no matches');
  await goToRoute(page, baseUrl, '#/exams');
  await check('exams');
  await goToRoute(page, baseUrl, '#/class');
  await check('class, no class server');
  await goToRoute(page, baseUrl, '#/nowhere/at-all/?x=1');
  await check('course, unknown route');
  await goToRoute(page, baseUrl, '#/handbook/quorum');
  await check('handbook');
  await page.goto(`${baseUrl}#/handbook/database-repair`);
  await page.locator('[data-page=database-repair]').waitFor();
  await check('handbook, procedures');
  await goToRoute(page, baseUrl, '#/settings');
  await check('settings');
  await page.getByRole('button', { name: 'Reset everything' }).click();
  await page.getByRole('dialog').waitFor();
  await check('settings, reset');
});

const savedRuns = pageTour(
  'Saved and archived runs',
  async (page, check, baseUrl) => {
    await seedBrowserStore(page, `run:${DEFAULT_LEVEL_ID}`, runRecord(halfwaySave()));
    await page.reload();
    await page.getByRole('link', { name: 'Continue' }).waitFor();
    await check('title, with a run');
    await openRoute(page, baseUrl, '#/course/library');
    await revealLab(page, DEFAULT_LEVEL_ID);
    await page.getByRole('link', { name: 'Continue (seed' }).waitFor();
    await seedBrowserStore(page, 'progress', { version: 1, levels: progressWithMedal });
    await seedBrowserStore(page, `run:${DEFAULT_LEVEL_ID}`, runRecord(saveFileFor(wonSession()), 'won'));
    await page.reload();
    await revealLab(page, DEFAULT_LEVEL_ID);
    await page.getByRole('link', { name: 'Last debrief' }).waitFor();
    await seedBrowserStore(page, `set-aside:${DEFAULT_LEVEL_ID}:1766400000000`, runRecord(halfwaySave()));
    await seedBrowserStore(page, `set-aside:${DEFAULT_LEVEL_ID}:1766300000000`, '{"cut off');
    await page.reload();
    await revealLab(page, DEFAULT_LEVEL_ID);
    await page.getByText('2 archived runs').click();
    await check('course, with archived runs');
  },
  openOwnPage,
);

const loadErrors = pageTour(
  'Briefing and run load errors',
  async (page, check, baseUrl) => {
    await page.getByText('Repeat a specific run').click();
    await page.getByLabel('Seed').fill('x');
    await check('briefing, bad seed');
    await openRoute(page, baseUrl, `#/debrief/${DEFAULT_LEVEL_ID}`);
    await check('debrief without a run');
    const run = halfwaySave();
    await seedBrowserStore(page, `run:${DEFAULT_LEVEL_ID}`, runRecord(run));
    await openRoute(page, baseUrl, `#/play/${DEFAULT_LEVEL_ID}?seed=${run.seed + 1}`);
    await check('seed conflict');
    for (const save of [JSON.stringify(run).slice(0, 400), '{"format":"solitaire"}', { ...run, seed: 1 }]) {
      await seedBrowserStore(page, `run:${DEFAULT_LEVEL_ID}`, runRecord(save));
      await openRoute(page, baseUrl, `#/play/${DEFAULT_LEVEL_ID}`);
      await page.getByRole('alert').waitFor();
    }
    await check('save problem');
  },
  () => openOwnPage(`#/brief/${DEFAULT_LEVEL_ID}`),
);

const crashed = pageTour(
  'Screen load failure',
  async (page, check, baseUrl) => {
    await page.route('**/settings-screen*.js', (route) => route.abort());
    await openRoute(page, baseUrl, '#/settings');
    await page.getByRole('alert').waitFor();
    await check('crash');
  },
  openOwnPage,
);

const wonDebrief = pageTour('Debrief of a completed level', async (page, check) => {
  await importRun(page, wonSession());
  await page.getByRole('slider', { name: 'Timeline' }).press('PageUp');
  await check('debrief, won');
  // The layout check allows tables to scroll, but a partly hidden figure reads as a smaller number.
  await switchPageLanguage(page, 'de');
  const table = page.locator('.ledger-scroll');
  for (const [size, viewport] of Object.entries(VIEWPORTS)) {
    await page.setViewportSize(viewport);
    const hiddenPx = () => table.evaluate((element) => element.scrollWidth - element.clientWidth);
    await expect.poll(hiddenPx, { message: `Hidden width of the downtime table, ${size}` }).toBe(0);
  }
});

const lostDebrief = pageTour('Debrief of a failed level', async (page, check) => {
  await importRun(page, lostSession());
  await check('debrief, lost');
});

/** Tours of the screens outside the rack room. */
export const shellTours: readonly ScreenTour[] = [
  firstVisit,
  savedRuns,
  loadErrors,
  crashed,
  wonDebrief,
  lostDebrief,
];
