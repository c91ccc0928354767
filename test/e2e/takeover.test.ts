import { expect, it } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { setSpeed } from '../support/play/controls.ts';
import { importRun, seedBrowserStore, waitForPendingWrites } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { almostWonSession } from '../support/screens/session-fixtures.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

it('a takeover is followed across a reload and a debrief, and ends at the form for its generation', async () => {
  const page = await sharedGamePage('#/');
  await page.getByRole('link', { name: 'File server on Windows Server 2022' }).click();
  const route = page.getByRole('region', { name: 'File server on Windows Server 2022' });
  const openMap = () => page.evaluate(`location.hash = '#/course'`);
  await route.locator('header').getByText('0 of 4 completed').waitFor();
  await route.getByRole('link', { name: 'Follow this route' }).press('Enter');
  await page.waitForURL(/#\/brief\/76-/);
  await waitForPendingWrites(page);
  await page.reload();
  await page.getByText('Take over a cluster: step 1 of 4').waitFor();

  await page.getByRole('link', { name: 'Cluster Room' }).click();
  await importRun(page, almostWonSession('69-two-nodes-and-a-witness'));
  await setSpeed(page, '10×');
  await page.getByRole('link', { name: 'View debrief' }).click();
  await page.getByRole('link', { name: 'Continue: Patch a cluster with a drain' }).click();
  // In its track, level 74 would follow.
  await page.getByRole('link', { name: 'Skip this lab' }).click();
  await page.getByText('Take over a cluster: step 4 of 4').waitFor();
  await openMap();
  await route.locator('header').getByText('1 of 4 completed').waitFor();
  await route.locator('[aria-current=step]', { hasText: 'Handle an incident' }).waitFor();
  expect(await findScreenProblems(page, 'course map with a takeover')).toEqual([]);

  await waitForPendingWrites(page);
  await seedBrowserStore(page, 'progress', {
    version: 1,
    levels: {},
    steps: [
      '76-inherited-file-server',
      '69-two-nodes-and-a-witness',
      '70-patch-with-a-drain',
      '71-failed-witness',
    ],
    position: '00-first-five-minutes',
    shortCoursePosition: 'takeover-current/71-failed-witness',
  });
  await page.reload();
  await page
    .getByRole('region', { name: 'Up next' })
    .getByRole('link', { name: 'Describe your cluster' })
    .click();
  expect(await page.getByRole('combobox', { name: 'Generation' }).inputValue()).toBe('current');
  expect(pageProblems(page)).toEqual([]);
});
