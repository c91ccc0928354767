import { expect, inject, it } from 'vitest';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { tabAndPress } from '../support/class/pages.ts';
import { exportRun, importRun, importText, openGamePage } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { almostWonSession, wonSession } from '../support/screens/session-fixtures.ts';

it('tests a sandbox template by keyboard and a finished run, but not a case', async () => {
  const page = await openGamePage(await workerBrowser(), inject('baseUrl'), '#/sandbox/active-passive');
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  // The top bar's own failure test starts the first worker.
  await page.waitForEvent('worker');
  const before = await exportRun(page);

  // Holding back the worker's code keeps the test running until it is canceled.
  await page.route('**/trial-worker*.js', () => {}, { times: 1 });
  await tabAndPress(button('Test every failure'));
  await tabAndPress(button('Cancel test'));
  await page.getByText('Canceled after 0 of 31 failures').waitFor();
  await page.keyboard.press('Enter');
  await page.getByText('Service continues or recovers automatically in 21 of 31 failures').waitFor();
  const row = (name: string) => page.getByRole('row').filter({ has: button(`Watch: ${name}`) });
  expect(await row('LAN-SW1').textContent()).toMatch(
    /Down until repaired\s+EVS1: 300 users, 18,000 user-minutes/,
  );
  expect(await row('NODE1').textContent()).toMatch(/Recovers in \d+ min/);
  expect(await row('NODE2').textContent()).toContain('No interruption');

  expect(await row('Drive 3 of ARRAY1').textContent()).toContain('Same result for: drive 4 of ARRAY1');
  await tabAndPress(button('Watch highlights'));
  await page.getByText(/Failure 2 of 5:.*Down until repaired/).waitFor();
  await page.keyboard.press('Enter');
  await page.getByText('Select a failure to watch it.').waitFor();

  await button('Test again').focus();
  await tabAndPress(button('Watch: NODE1'));
  await tabAndPress(button('Skip to playback'));
  await page.getByText('Users without access: 300').waitFor();
  await page.keyboard.press('Enter');
  await button('Play').waitFor();
  await tabAndPress(page.getByRole('slider', { name: 'Time since the failure' }), 'End');
  const watch = page.getByRole('region', { name: 'Playback' });
  await watch.getByRole('button', { name: /^Group EVS1.*NODE2/ }).waitFor();
  await watch.getByText('Users without access: 0').waitFor();
  expect(await findScreenProblems(page, 'failure test', 'dialog[open]')).toEqual([]);
  await page.keyboard.press('Escape');
  expect(await exportRun(page)).toEqual(before);

  await page.getByRole('link', { name: 'Change template' }).click();
  await importText(page, JSON.stringify(wonSession().save()));
  await page.locator('summary', { hasText: 'Failure test' }).press('Enter');
  await page.getByRole('radio', { name: 'Before the first fault' }).click();
  await page.getByText('Service continues or recovers automatically in 18 of 28 failures').waitFor();

  await page.goto(`${inject('baseUrl')}#/course`);
  await importRun(page, almostWonSession('06-somebody-elses-cluster'));
  await page.goto(`${inject('baseUrl')}#/debrief/06-somebody-elses-cluster`);
  await page.locator('summary', { hasText: 'All figures' }).waitFor();
  expect(await page.getByText('Failure test').count()).toBe(0);
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});
