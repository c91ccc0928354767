import type { Browser } from 'playwright-core';
import { beforeAll, describe, expect, inject, it } from 'vitest';
import { readFixture } from '../released/fixtures.ts';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { revealLab } from '../support/screens/course-map.ts';
import {
  expandDebrief,
  importText,
  openGamePage,
  reloadAtRoute,
  seedBrowserStore,
} from '../support/screens/game-page.ts';

/** Reads a fixture from the first release: its browser storage or an exported progress file. */
const read = (name: string): string => readFixture(`9/${name}.json`).toString();

const GOLD_LEVEL_ID = '20-glass-doors';

describe('a profile from the first release', () => {
  const baseUrl = inject('baseUrl');
  let browser: Browser;
  beforeAll(async () => {
    browser = await workerBrowser();
  });

  it('keeps its settings, medals, unfinished run and debriefs', async () => {
    const page = await openGamePage(browser, baseUrl);
    for (const [key, value] of Object.entries(JSON.parse(read('browser')) as Record<string, unknown>))
      await seedBrowserStore(page, key, value);
    await reloadAtRoute(page, baseUrl, '#/course/library');
    await (await revealLab(page, GOLD_LEVEL_ID)).getByText('Gold').waitFor();
    expect(await page.evaluate('document.documentElement.dataset.theme')).toBe('light');
    await reloadAtRoute(page, baseUrl, '#/play/04-first-virtual-server');
    await page.getByText('09:00:02', { exact: true }).waitFor();
    await reloadAtRoute(page, baseUrl, '#/debrief/07-three-and-one');
    await expandDebrief(page);
    await page.getByText('1,200.5').first().waitFor();
    expect(pageProblems(page)).toEqual([]);
    await page.context().close();
  });

  it('can be imported from a progress file', async () => {
    const page = await openGamePage(browser, baseUrl);
    await importText(page, read('progress'));
    await page.getByText('Your progress and 2 runs were imported.').waitFor();
    await reloadAtRoute(page, baseUrl, '#/course/library');
    await (await revealLab(page, GOLD_LEVEL_ID)).getByText('Gold').waitFor();
    await page.context().close();
  });
});
