import type { Browser, Page } from 'playwright-core';
import { afterEach, beforeAll, describe, expect, inject, it } from 'vitest';
import { closePages, workerBrowser } from '../browser.ts';
import { blockRackScene, openGamePage } from './game-page.ts';
import { findScreenProblems } from './screen-problems.ts';
import type { ScreenTour } from './tours/tour.ts';

/**
 * Defines one test per tour. Each checks the tour's screens for layout and accessibility problems across
 * sizes and languages.
 */
export function defineScreenTests(tours: readonly ScreenTour[]): void {
  describe('screen layout and accessibility across sizes and languages', () => {
    let browser: Browser;
    let sharedPage: Page | undefined;
    beforeAll(async () => {
      browser = await workerBrowser();
    });
    afterEach(async ({ task }) => {
      if (task.result?.state === 'fail') await closePages(browser);
    });

    /** Loading and compiling the game costs as much as a short tour, so the page is reused. */
    async function desktopPage(): Promise<Page> {
      if (sharedPage === undefined || sharedPage.isClosed()) {
        sharedPage = await openGamePage(browser, inject('baseUrl'));
        await blockRackScene(sharedPage);
      }
      return sharedPage;
    }

    it.each(tours)('$name', async ({ run }) => {
      const problems: string[] = [];
      await run({
        browser,
        baseUrl: inject('baseUrl'),
        desktopPage,
        async check(page, screen, part) {
          problems.push(...(await findScreenProblems(page, screen, part)));
        },
      });
      expect(problems).toEqual([]);
    });
  });
}
