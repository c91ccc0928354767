import { expect, inject, it } from 'vitest';
import { newPage, workerBrowser } from '../support/browser.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

it.each([
  ['#/', 'a[href$="#/settings"]'],
  ['#/class', 'form'],
  ['#/settings', 'main.settings'],
])('%s offers the privacy summary', async (route, landmark) => {
  const page = await sharedGamePage();
  await page.goto(`${inject('baseUrl')}${route}`);
  await page.locator(landmark).waitFor();
  await page.getByRole('button', { name: 'Privacy' }).press('Enter');
  await page.getByRole('dialog').getByText('sends nothing to its authors').waitFor();
  if (route === '#/') expect(await findScreenProblems(page, 'privacy', 'dialog')).toEqual([]);
  await page.keyboard.press('Escape');
});

it('a reset also clears the state of the tab', async () => {
  const page = await newPage(await workerBrowser());
  await page.goto(`${inject('baseUrl')}#/settings`);
  await page.evaluate(() => sessionStorage.setItem('draft', 'personal'));
  await page.getByRole('button', { name: 'Reset everything' }).click();
  await page.getByRole('button', { name: 'Delete everything' }).click();
  await expect.poll(() => page.evaluate(() => sessionStorage.getItem('draft'))).toBeNull();
  await page.context().close();
});
