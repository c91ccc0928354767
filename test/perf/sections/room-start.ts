import type { Browser } from 'playwright-core';
import { launchWithoutGpu, newPage } from '../../support/browser.ts';
import { loopProbe } from '../bench-page.ts';
import { type BenchSection, median } from '../measure.ts';
import { serveApp, servePages } from '../sites.ts';

const ROUNDS = 15;
/**
 * Some browsers load hundreds of internal scripts for a new window. This delay excludes them from the timing.
 */
const WINDOW_SETTLE_MS = 2500;
/** The performance mark that the application sets when the room is rendered and accepts input. */
const PLAYABLE_MARK = 'room-playable';

/**
 * Compares the time from opening a level link to a playable room with the load time of an empty Phaser page,
 * both uncached.
 */
export const roomStartupBenchmark: BenchSection = {
  name: 'start',
  run: async () => {
    const app = await serveApp();
    const empty = await servePages('pages');
    const browser = await launchWithoutGpu();
    try {
      const room: number[] = [];
      const bare: number[] = [];
      for (let round = 0; round < ROUNDS; round += 1) {
        room.push(await roomMs(browser, `${app.url}#/play/01-first-cluster?seed=7`));
        bare.push(await bareMs(browser, `${empty.url}empty.html`));
      }
      return [
        {
          name: 'Time to a playable room: game vs. empty Phaser page',
          value: median(room) / median(bare),
          unit: 'x',
          limit: 3.3,
          sense: 'at most',
          detail: `${formatMedian(room)} vs. ${formatMedian(bare)}`,
        },
      ];
    } finally {
      await browser.close();
      for (const site of [app, empty]) await site.close();
    }
  },
};

const formatMedian = (times: readonly number[]): string => `${median(times).toFixed(0)} ms`;

async function roomMs(browser: Browser, url: string): Promise<number> {
  const entry = `performance.getEntriesByName('${PLAYABLE_MARK}')[0]`;
  return measurePageLoad(browser, url, `${entry} !== undefined`, `${entry}.startTime`);
}

async function bareMs(browser: Browser, url: string): Promise<number> {
  return measurePageLoad(browser, url, loopProbe.isReady, 'window.benchPage.readyAtMs');
}

/** Uses a new browser context so that no script is served from the cache. */
async function measurePageLoad(browser: Browser, url: string, until: string, value: string): Promise<number> {
  const page = await newPage(browser);
  await page.waitForTimeout(WINDOW_SETTLE_MS);
  await page.goto(url);
  await page.waitForFunction(until);
  const ms = (await page.evaluate(value)) as number;
  await page.context().close();
  return ms;
}
