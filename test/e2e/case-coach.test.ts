import { expect, inject, it } from 'vitest';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { openGamePage } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

it('asks guiding questions in a case, and only on request', async () => {
  const page = await openGamePage(await workerBrowser(), inject('baseUrl'), '#/play/01-first-cluster?seed=1');
  await page.getByRole('button', { name: 'Yes, show me' }).click();
  const coach = page.getByRole('region', { name: 'Coach' });
  await coach.waitFor();

  await page.goto(`${inject('baseUrl')}#/brief/28-the-red-light?seed=90210`);
  await page.getByText('To earn gold, you must also fix the causes').waitFor();
  await page.getByRole('button', { name: 'Enter the rack room' }).click();
  await page.getByRole('button', { name: /^Hint/ }).first().waitFor();
  expect(await coach.count()).toBe(0);

  await page.getByRole('button', { name: '☰ Menu' }).click();
  await page.getByRole('button', { name: 'Ask the coach' }).click();
  await coach.getByText('Could the cluster survive a failure right now?').waitFor();
  for (let step = 0; step < 3; step++) await page.keyboard.press('Enter');
  await coach.getByText('What differs between the node that works').waitFor();
  expect(await page.locator('.coach-mark').count()).toBe(0);
  expect(await findScreenProblems(page, 'case coach', '.coach-questions')).toEqual([]);
  await page.keyboard.press('Escape');
  await coach.waitFor({ state: 'detached' });
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});

it('does not reveal a frozen server in the wiring list of a case', async () => {
  // NODE1 has stopped responding before this run starts.
  const page = await openGamePage(await workerBrowser(), inject('baseUrl'), '#/play/27-not-arrived?seed=3');
  await page.getByRole('button', { name: 'Wiring list' }).first().click();
  const status = page.locator('.wiring-device', { hasText: 'NODE1' }).locator('.wiring-status');
  expect(await status.textContent()).toBe('on');
  await page.context().close();
});
