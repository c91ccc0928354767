import { expect, inject, it } from 'vitest';
import { newPage, workerBrowser } from '../support/browser.ts';
import { isInView } from '../support/layout.ts';
import { chooseFrom, menuButton } from '../support/play/controls.ts';
import { showClusterView } from '../support/screens/cluster-view.ts';
import { waitForPendingWrites } from '../support/screens/game-page.ts';

const ROUTE = '#/play/00-first-five-minutes?seed=1';

it('keeps the panels in step with reloads and undo, and the cluster view uncovered without racks', async () => {
  const page = await newPage(await workerBrowser());
  // This policy blocks Phaser's built-in textures.
  await page.route(inject('baseUrl'), async (route) => {
    const headers = { 'content-type': 'text/html', 'content-security-policy': "default-src 'self'" };
    await route.fulfill({ response: await route.fetch(), headers });
  });
  await page.goto(`${inject('baseUrl')}${ROUTE}`);
  const speed = menuButton(page, 'speed');
  await page.getByRole('button', { name: 'Press the power button on NODE2' }).press('Enter');
  await speed.waitFor();
  await waitForPendingWrites(page);
  await page.reload();
  await speed.waitFor();
  await page.getByRole('button', { name: /^Undo/ }).press('Enter');
  await speed.waitFor({ state: 'detached' });

  await chooseFrom(page, 'game', 'Show all panels');
  await page.getByRole('button', { name: 'NODE1 screen', exact: true }).waitFor();
  await showClusterView(page);
  expect(await isInView(page.getByRole('button', { name: /^Node NODE1/ }))).toBe(true);
  expect(await page.getByRole('grid').isVisible()).toBe(true);
  await page.getByRole('button', { name: '☰ Menu' }).press('Enter');
  await page.getByRole('menuitem', { name: 'Hide unused panels' }).press('Enter');
  await page.getByRole('figure').waitFor();
});
