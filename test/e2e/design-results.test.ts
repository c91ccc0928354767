import type { Page } from 'playwright-core';
import { expect, inject, it } from 'vitest';
import { hrefOf } from '../../src/app/platform/routes/route.ts';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { tabAndPress } from '../support/class/pages.ts';
import {
  getGoldDesign,
  getNamedFaultyDesign,
  SMALL_CHALLENGE,
  testDesigns,
} from '../support/designs/challenge-runs.ts';
import {
  blockRackScene,
  importText,
  openGamePage,
  waitForPendingWrites,
} from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

async function expectRecords(page: Page): Promise<void> {
  const records = page.getByRole('region', { name: 'Records to beat' });
  await records.getByText('The submitted design matches this record.').waitFor();
  await records.getByText(/^The submitted design is down .* longer\.$/).waitFor();
  expect(await records.getByRole('button').count()).toBe(0);
  expect(await page.locator('main [data-kind=primary]').allTextContents()).toEqual([
    'Put it into production',
  ]);
}

it('briefs a challenge, and debriefs and prints an imported design', async () => {
  const session = testDesigns([getNamedFaultyDesign('only-a-cluster'), getGoldDesign()]);
  session.submit({ type: 'submitDesign' });

  const page = await openGamePage(
    await workerBrowser(),
    inject('baseUrl'),
    hrefOf({ screen: 'briefing', levelId: SMALL_CHALLENGE }),
  );
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  await blockRackScene(page);
  await page.getByRole('row', { name: /^Availability 99\.9/ }).waitFor();
  await page.getByRole('row', { name: /^Bronze \$/ }).waitFor();
  expect(await page.getByRole('main').textContent()).not.toMatch(/\bpar\b|seed/i);
  expect(await page.locator('.topology').count()).toBe(0);

  await page.goto(`${inject('baseUrl')}#/`);
  await importText(page, JSON.stringify(session.save()));
  await page.getByRole('heading', { name: 'Challenge complete' }).waitFor();
  await page.getByText('Largest risk:').waitFor();
  const plot = page.getByRole('img', { name: /Designs that meet both: 4 of 5\./ });
  await plot.waitFor();
  await expectRecords(page);
  expect(await findScreenProblems(page, 'challenge debrief')).toEqual([]);

  await page.getByText('It beats 2 reference designs.').waitFor();
  await tabAndPress(button('Open design B'));
  const reference = page.getByRole('dialog', { name: /^Reference design B: / });
  await reference.getByRole('heading', { name: 'Parts list' }).waitFor();
  await page.keyboard.press('Escape');
  await reference.waitFor({ state: 'detached' });

  await tabAndPress(button('Print design report'));
  const preview = page.getByRole('region', { name: 'Print preview' });
  await preview.getByRole('row', { name: /^EVS1 Virtual server 10\./ }).waitFor();
  await page.emulateMedia({ media: 'print' });
  expect(await page.getByRole('heading', { level: 3 }).allTextContents()).toEqual([
    'Summary',
    'Hardware and cabling',
    'Cluster configuration',
    'Parts list',
    'Address plan',
    'Failure test',
    'Recovery metrics',
    'Accepted risks',
  ]);
  await page.emulateMedia({ media: 'screen' });
  await tabAndPress(button('Read about RTO and RPO'));
  await page.getByRole('heading', { name: 'Recovery objectives and metrics' }).waitFor();
  await page.keyboard.press('Escape');
  await page.getByRole('dialog', { name: 'Handbook' }).waitFor({ state: 'detached' });
  expect(await preview.isVisible()).toBe(true);

  // The stored scores survive a reload, even if the worker cannot load.
  await waitForPendingWrites(page);
  expect(pageProblems(page)).toEqual([]);
  await page.route('**/trial-worker*.js', (route) => route.abort());
  await page.reload();
  await plot.waitFor();
  await button('Test again').waitFor();
  await page.unroute('**/trial-worker*.js');
  await tabAndPress(button('Test again'));
  await page.getByText('Largest risk:').waitFor();
  await button('Try again').click();
  await page.waitForURL(/#\/play\//);
  await page.context().close();
});
