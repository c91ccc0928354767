import { expect, inject, it } from 'vitest';
import { hasFirefox } from '../support/find-firefox.ts';
import { openFirefoxTab } from '../support/firefox-tab.ts';

it.runIf(hasFirefox())('level 00 can be completed in Firefox', async () => {
  const tab = await openFirefoxTab(`${inject('baseUrl')}#/play/00-first-five-minutes?seed=1`);
  await tab.click('[aria-label="Turn off coach"]');
  await tab.click('.room-wiring');
  await tab.click('[data-port="NODE2/nic1"] button');
  await tab.click('dialog option[value="LAN-SW1/3"]');
  await tab.click('dialog [type=submit]');
  await tab.click('[aria-label="Press the power button on NODE2"]');
  while (!(await tab.has('.top-ended'))) await tab.click('.top-next:not([aria-disabled])');
  await tab.waitFor('.cluster-hotspots [aria-label^="Group EVS1 on NODE2"]');
  await tab.click('.top-ended a');
  await tab.waitFor('.verdict-disc[data-medal=gold]');
  expect(tab.errors).toEqual([]);
});
