import type { Page } from 'playwright-core';
import { afterEach, expect, it } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { showClusterView } from '../support/screens/cluster-view.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

let page: Page;
const open = async (hash: string) => {
  page = await sharedGamePage(hash);
};
const button = (name: string | RegExp) => page.getByRole('button', { name });
const waitForCluster = (era: 'Then' | 'Now', text: string) =>
  page
    .getByRole('region', { name: `${era}: Windows` })
    .getByText(text)
    .waitFor();

afterEach(async () => {
  const problems = pageProblems(page);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  expect(problems).toEqual([]);
});

it('Then and now plays a scenario, survives a reload and works with the keyboard', async () => {
  await open('#/sandbox');
  await page.getByRole('link', { name: 'Open Then and now' }).click();
  await button('One, then another').press('Enter');
  await waitForCluster('Then', 'The cluster has stopped');
  await page.reload();
  await waitForCluster('Now', 'FS1 is online on NODE3');
  expect(await findScreenProblems(page, 'then and now')).toEqual([]);
  await button('Undo').press('Enter');
  await waitForCluster('Then', 'FS1 is online');
  await button('Reset').press('Enter');
  await page.getByRole('group', { name: 'Next step' }).getByText('Crash NODE3').press('Enter');
  await page.getByText('Restart NODE3').waitFor();
  await page.keyboard.press('Enter');
  await page.getByText('NODE3 crashes → NODE3 restarts').waitFor();
  await page.getByTitle('Crash NODE2').first().click();
  await waitForCluster('Now', 'Crashed');
});

it('the introduction plays Then and now after a prediction', async () => {
  await open('#/learn/current-clusters/introduction/2');
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await waitForCluster('Then', 'FS1 is online on NODE1');
  await page.getByRole('radio', { name: 'FS1 stays on NODE1.' }).check();
  await button('Show what happens').click();
  await page.getByText('Correct.').waitFor();
  await waitForCluster('Then', 'The cluster has stopped');
  expect(await findScreenProblems(page, 'introduction, then and now')).toEqual([]);
});

it('a handbook exercise shows the votes in the cluster view and the inspector', async () => {
  await open('#/handbook/forced-quorum');
  await page.getByRole('link', { name: 'Start the exercise' }).click();
  await showClusterView(page);
  await button(/^No quorum: 1 of 3 votes/).waitFor();
  await button(/Start-ClusterNode -ForceQuorum/).click();
  await button(/^Forced quorum: 1 of 3 votes/).click();
  await page.getByRole('img', { name: 'Witness statechart' }).waitFor();
  expect(await page.locator('[data-fact=FixQuorum] dd').textContent()).toContain('1');
  expect(await page.locator('body').textContent()).not.toMatch(/mail|Exchange/);
});
