import type { Page } from 'playwright-core';
import { onTestFinished } from 'vitest';
import { keepOpen, newPage, VIEWPORTS, workerBrowser } from './browser.ts';

interface SharedPageSteps {
  /** Loads the content of a new page. */
  load(page: Page): Promise<unknown>;
  /** Removes what a test has opened on the page. */
  reset(page: Page): Promise<void>;
}

/** Returns a function that lends the same page to each test in a worker, reset and at laptop size. */
export function createPageLender({ load, reset }: SharedPageSteps): () => Promise<Page> {
  let shared: Page | undefined;
  return async () => {
    const browser = await workerBrowser();
    if (shared === undefined || shared.isClosed()) {
      const opened = await newPage(browser, { reducedMotion: true });
      keepOpen(opened);
      await load(opened);
      shared = opened;
    }
    const page = shared;
    onTestFinished(async ({ task }) => {
      // A failed test can leave the page in any state.
      if (task.result?.state === 'fail') return page.context().close();
      for (const tab of page.context().pages()) if (tab !== page) await tab.close();
      await reset(page);
    });
    await reset(page);
    await page.setViewportSize(VIEWPORTS.laptop);
    return page;
  };
}
