import { expect, inject, it } from 'vitest';
import { hasFirefox } from '../support/find-firefox.ts';
import { canTestPlatform } from '../support/find-program.ts';
import { openFirefoxTab } from '../support/firefox-tab.ts';
import { TEST_TIMEOUT_MS } from '../support/timeouts.ts';
import { openWebKitTab } from '../support/webkit-tab.ts';

const TERM = '.glossary-term';
const SKIP = '.top-next:not([aria-disabled])';

const getLevelUrl = () => `${inject('baseUrl')}#/play/00-first-five-minutes?seed=1`;

interface Tab {
  click(selector: string): Promise<void>;
  has(selector: string): Promise<boolean>;
  waitFor(selector: string): Promise<unknown>;
}

async function playLevelZero(tab: Tab): Promise<void> {
  await tab.click('[aria-label="Turn off coach"]');
  await tab.click('.room-wiring');
  await tab.click('[data-port="NODE2/nic1"] button');
  await tab.click('dialog option[value="LAN-SW1/3"]');
  await tab.click('dialog [type=submit]');
  await tab.click('[aria-label="Press the power button on NODE2"]');
  // The level can end while a skip is running, and the button then never becomes available again.
  const skipOnce = async () => {
    if (await tab.has(SKIP)) await tab.click(SKIP);
    return tab.has('.top-ended');
  };
  await expect.poll(skipOnce, { timeout: TEST_TIMEOUT_MS }).toBe(true);
  await tab.click('.diagram-replay');
  await tab.waitFor('.cluster-hotspots [aria-label^="Group EVS1 on NODE2"]');
  await tab.click('dialog:has(.failover-replay) [data-kind=primary]');
  await tab.click('.top-ended a');
  await tab.waitFor('.verdict-disc[data-medal=gold]');
}

it.runIf(hasFirefox())('level 00 can be completed in Firefox', async () => {
  const tab = await openFirefoxTab(getLevelUrl());
  await playLevelZero(tab);
  expect(await tab.listErrors()).toEqual([]);
});

it.runIf(canTestPlatform('xvfb-run', 'WebKitWebDriver'))(
  'level 00 can be completed in WebKitGTK',
  async () => {
    const tab = await openWebKitTab(getLevelUrl());
    await playLevelZero(tab);
    await tab.waitFor(TERM);
    const underline = `return getComputedStyle(document.querySelector('${TERM}')).textDecorationLine`;
    expect(await tab.evaluate(underline)).toBe('underline');
    expect(await tab.listErrors()).toEqual([]);
  },
);
