import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { minutes, ms } from '#kernel';
import { createTemplateSession } from '../../src/app/sandbox/templates/template-level.ts';
import { axeViolations } from '../support/axe.ts';
import { pageProblems, SMALL_LAPTOP, VIEWPORTS } from '../support/browser.ts';
import { LEARNER_SETUPS } from '../support/learner/learner-page.ts';
import { setSpeed } from '../support/play/controls.ts';
import { importRun } from '../support/screens/game-page.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

/** The height of one desk, which is never scaled down. */
const DESK_PIXELS = 44;

/** Returns the mean brightness of the racks' canvas, from 0 to 255. */
const measureBrightness = (page: Page): Promise<number> =>
  page.locator('.room-racks canvas').evaluate((canvas: HTMLCanvasElement) => {
    const { data = [] } = canvas.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height) ?? {};
    let sum = 0;
    for (let green = 1; green < data.length; green += 4) sum += data[green] ?? 0;
    return (4 * sum) / data.length;
  });

it('a power failure darkens the room, sounds the UPS and pages, until it is repaired', async () => {
  const page = await sharedGamePage('#/sandbox/active-passive', SMALL_LAPTOP);
  await page.waitForFunction(() => performance.getEntriesByName('room-playable').length > 0);
  const lit = await measureBrightness(page);
  await page.getByLabel('Fault', { exact: true }).selectOption({ label: 'Utility power failure' });
  await page.getByRole('button', { name: 'Inject fault' }).click();
  await setSpeed(page, '1×');
  await page.getByRole('heading', { name: 'Monitoring: UPS on battery' }).waitFor({ state: 'attached' });
  await page.getByRole('img', { name: /^The lights are out/ }).waitFor();
  await page.locator('.top-silence').waitFor();
  await expect.poll(() => measureBrightness(page)).toBeLessThan(0.9 * lit);
  expect(await axeViolations(page)).toEqual([]);
  await page.getByRole('button', { name: /^Repair: Utility power failure/ }).click();
  await page.locator('.top-silence').waitFor({ state: 'detached' });
  await expect.poll(() => measureBrightness(page)).toBeGreaterThan(0.95 * lit);
  expect(pageProblems(page)).toEqual([]);
});

it('the office stays in view at any window size, and its people comment on a long outage', async () => {
  const session = createTemplateSession('active-passive');
  session.submit({ type: 'offlineGroup', group: 'EVS1' });
  session.advanceTo(ms(minutes(46)));
  const page = await sharedGamePage('#/', SMALL_LAPTOP);
  await importRun(page, session);
  await page.locator('.pager-message').first().getByText('Forty-five minutes!').waitFor();
  for (const size of [SMALL_LAPTOP, VIEWPORTS.small, VIEWPORTS.phone, LEARNER_SETUPS.zoom.viewport]) {
    await page.setViewportSize(size);
    const isReadable = async () => {
      const { x, y, width, height } =
        (await page.locator('[data-landmark=office]').boundingBox()) ?? expect.fail();
      return Math.min(width, height) >= DESK_PIXELS && x + width <= size.width && y + height <= size.height;
    };
    await expect.poll(isReadable, { message: JSON.stringify(size) }).toBe(true);
  }
});
