import { firefox } from 'playwright-core';
import { expect, inject, it, onTestFinished } from 'vitest';
import { findFirefox, hasFirefox } from '../support/find-firefox.ts';
import { playLevelZero } from '../support/play/level-zero.ts';

it.runIf(hasFirefox())('level 00 can be completed in Firefox', { timeout: 180_000 }, async () => {
  // This channel drives an unmodified Firefox through WebDriver BiDi.
  const browser = await firefox.launch({
    channel: 'moz-firefox',
    executablePath: findFirefox() ?? '',
    // The game is served from an IP address, and Firefox's own services must not be contacted.
    firefoxUserPrefs: { 'network.dns.disabled': true },
  });
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ locale: 'en-US' });
  page.setDefaultTimeout(60_000);
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  await page.goto(`${inject('baseUrl')}#/play/00-first-five-minutes?seed=1`);
  await playLevelZero(page);
  await page.getByText('Gold').first().waitFor();
  expect(errors).toEqual([]);
});
