import type { Page } from 'playwright-core';
import { inject, onTestFinished } from 'vitest';
import { newPage, type PageOptions, VIEWPORTS, workerBrowser } from '../browser.ts';
import { sharedGamePage } from '../screens/shared-page.ts';

/** A learner's computer and the way that they operate it. */
export interface LearnerSetup extends PageOptions {
  readonly input: 'keyboard' | 'mouse' | 'touch';
}

export const LEARNER_SETUPS = {
  keyboard: { input: 'keyboard' },
  touch: { input: 'touch', hasTouch: true, viewport: VIEWPORTS.phone },
  // A 1366×768 screen at 200% zoom, minus the browser's toolbars and the taskbar.
  zoom: { input: 'mouse', viewport: { width: 683, height: 320 }, pixelRatio: 2 },
  // The worker's browser has no WebGL in any setup.
  noWebgl: { input: 'mouse' },
  german: { input: 'mouse', locale: 'de-DE', viewport: VIEWPORTS.small },
} as const satisfies Record<string, LearnerSetup>;

/** Opens a route with an empty profile.  */
export async function openLearnerPage(setup: LearnerSetup, hash = '#/'): Promise<Page> {
  // Only the viewport of an open page can change. A keyboard user must start at the top of a new page.
  const { input, viewport, ...fixedOptions } = setup;
  if (input === 'mouse' && Object.keys(fixedOptions).length === 0) return sharedGamePage(hash, viewport);
  const page = await newPage(await workerBrowser(), setup);
  onTestFinished(() => page.context().close());
  await page.goto(`${inject('baseUrl')}${hash}`);
  return page;
}

/** Holds a finger at a point until a context menu opens. */
export async function longPress(
  page: Page,
  point: { readonly x: number; readonly y: number },
): Promise<void> {
  const device = await page.context().newCDPSession(page);
  await device.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [point] });
  await page.getByRole('menu').first().waitFor();
  await device.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await device.detach();
}
