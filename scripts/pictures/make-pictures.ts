import { writeFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import UPNG from 'upng-js';
import { build } from 'vite';
import { seconds } from '#kernel';
import { launchForScreenshots } from '../../test/support/browser.ts';
import { DesktopDriver } from '../../test/support/screens/desktop-driver.ts';
import { importRun, openGamePage } from '../../test/support/screens/game-page.ts';
import { sessionNearEvent, wonSession } from '../../test/support/screens/session-fixtures.ts';
import { getPreviewUrl, servePreview } from '../../test/support/serve-built-app.ts';

const FOLDER = 'docs/pictures';
/** A palette makes the files several times smaller. */
const COLORS = 256;
/** The time that the racks and the coach need to appear. */
const SETTLE_MS = 2500;
/** At this point in the outage, the group is coming online on the other node. */
const TIME_AFTER_FAULT_MS = seconds(40);

async function savePicture(page: Page, name: string): Promise<void> {
  await page.waitForTimeout(SETTLE_MS);
  const image = UPNG.decode(new Uint8Array(await page.screenshot()).buffer);
  const file = UPNG.encode(UPNG.toRGBA8(image), image.width, image.height, COLORS);
  writeFileSync(`${FOLDER}/${name}.png`, new Uint8Array(file));
}

/** Each scene starts at its route with an empty profile, and leads to the screen to capture. */
const scenes: Readonly<Record<string, readonly [route: string, act?: (page: Page) => Promise<void>]>> = {
  'course-map': ['#/course'],
  introduction: [
    '#/learn/why-clusters/introduction/2',
    async (page) => {
      await page.getByRole('radio', { name: 'about two minutes' }).check();
      await page.getByRole('button', { name: 'Show what happens' }).click();
      await page.locator('.learn-outcome[data-outcome=correct]').waitFor();
    },
  ],
  'first-level': ['#/play/00-first-five-minutes?seed=1', (page) => page.locator('.coach-bubble').waitFor()],
  coach: [
    '#/play/52-prepare-the-nodes?seed=1',
    async (page) => {
      const values = page.locator('.coach-values');
      while (!(await values.isVisible())) {
        const mark = await page.locator('.coach-mark').first().boundingBox();
        if (mark !== null) await page.mouse.click(mark.x + mark.width / 2, mark.y + mark.height / 2);
        await page.waitForTimeout(seconds(1));
      }
    },
  ],
  glossary: ['#/brief/51-cable-the-cluster', (page) => page.locator('.glossary-term').first().click()],
  room: [
    '#/',
    async (page) => {
      await importRun(page, sessionNearEvent('fault.struck', TIME_AFTER_FAULT_MS));
      await savePicture(page, 'rack-room');
      const desk = new DesktopDriver(page);
      await desk.openScreen('NODE2');
      await desk.start('Administrative Tools', 'Cluster Administrator');
      await desk.press('OK');
      await page.getByRole('treegrid').getByText('EVS1', { exact: true }).click();
    },
  ],
  debrief: [
    '#/',
    async (page) => {
      await importRun(page, wonSession());
      await page.reload();
    },
  ],
  sandbox: ['#/sandbox/n-plus-one', (page) => page.getByRole('button', { name: /^Node NODE1/ }).click()],
  practice: ['#/practice'],
};

/** Takes the manual's screenshots from a fresh build. Usage: `npx tsx scripts/pictures/make-pictures.ts`. */
async function main(): Promise<void> {
  await build({ logLevel: 'warn' });
  const server = await servePreview();
  const browser = await launchForScreenshots();
  try {
    for (const [name, [route, act]] of Object.entries(scenes)) {
      const page = await openGamePage(browser, getPreviewUrl(server), route);
      await act?.(page);
      await savePicture(page, name);
      await page.context().close();
    }
  } finally {
    await browser.close();
    await server.close();
  }
}

await main();
