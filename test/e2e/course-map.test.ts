import { expect, it } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';

it('the course map lists levels in teaching order and filters them by text and skill', async () => {
  const page = await sharedDesktopPage('#/course');
  const tiles = page.getByRole('article');
  const titles = () => tiles.getByRole('heading').allTextContents();
  const count = () => page.getByRole('search').getByRole('status').textContent();
  const all = await titles();
  const maintenance = all.indexOf('Schedule database maintenance');
  expect([all[maintenance - 1], all[maintenance + 1]]).toEqual([
    'Add storage and move mailboxes',
    'Back up and restore Exchange stores',
  ]);
  await tiles.nth(maintenance).getByText('Level 39', { exact: true }).waitFor();

  const skill = page.getByRole('combobox', { name: 'Skill' });
  await skill.selectOption({ label: 'Load balancing' });
  const balancing = await titles();
  expect(balancing).toContain('Load-balance Outlook Web Access');
  expect(await tiles.filter({ hasNotText: 'load balancing' }).count()).toBe(0);
  expect(await count()).toBe(`Levels shown: ${balancing.length} of ${all.length}`);

  const search = page.getByRole('searchbox', { name: 'Search levels' });
  await search.fill('39');
  await page.getByRole('heading', { name: 'No matching levels' }).waitFor();
  expect(await count()).toBe(`Levels shown: 0 of ${all.length}`);
  await page.getByRole('button', { name: 'Show all levels' }).press('Enter');
  expect(await titles()).toEqual(all);

  // Clearing the filter moves the focus to the search box.
  await page.keyboard.type('level 31');
  expect(await titles()).toEqual(['Email is down on one floor']);
  await tiles.click();
  await page.getByRole('img', { name: /500 email users/ }).waitFor();
  expect(pageProblems(page)).toEqual([]);
});
