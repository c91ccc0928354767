import { readFileSync } from 'node:fs';
import { expect, inject, it } from 'vitest';
import { clockAt, openWiringList, setSpeed } from '../support/play/controls.ts';
import { DEFAULT_LEVEL_ID, importRun, reloadAtRoute, waitForAutosave } from '../support/screens/game-page.ts';
import { sessionBeforeCommand as until } from '../support/screens/session-fixtures.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';

it('a restart archives the run, which can be reopened, exported and deleted', async () => {
  const page = await sharedDesktopPage();
  await importRun(
    page,
    until(({ type }) => type === 'createCluster'),
  );
  await openWiringList(page);
  await page.getByRole('button', { name: 'Unplug NODE1 · NIC1', exact: true }).click();
  await page.getByText('15 cables are connected.').waitFor();
  await page.getByRole('button', { name: '☰ Menu' }).click();
  await page.getByRole('menuitem', { name: 'Restart level' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Restart', exact: true }).click();
  await page.getByText('15 cables are connected.').waitFor({ state: 'detached' });
  await page.locator('main h1:focus').waitFor();
  await openWiringList(page);
  await page.getByRole('button', { name: 'Press the power button on DC1' }).click();
  await waitForAutosave(page);
  await reloadAtRoute(page, inject('baseUrl'), '#/course/library');
  await page.getByText('1 archived run').click();

  // Opening the archived run archives the current one.
  const list = () => page.locator('.course-aside');
  await list().getByRole('button', { name: 'Open' }).click();
  await page.getByText('15 cables are connected.').waitFor();
  await page.goBack();
  await page.getByText('1 archived run').click();

  const download = page.waitForEvent('download');
  await list().getByRole('button', { name: 'Export' }).click();
  const save: unknown = JSON.parse(readFileSync(await (await download).path(), 'utf8'));
  expect(save).toMatchObject({ format: 'cluster-room-save', levelId: DEFAULT_LEVEL_ID });
  await list().getByRole('button', { name: 'Delete' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await list().waitFor({ state: 'detached' });
  await page.reload();
  await page.getByRole('link', { name: 'Continue (seed' }).waitFor();
  expect(await list().count()).toBe(0);

  // Navigating back pauses the current run.
  await page.getByRole('link', { name: 'Continue (seed' }).click();
  await setSpeed(page, '60×');
  await page.goBack();
  await page.getByRole('heading', { name: 'Library' }).waitFor();
  await page.goForward();
  await expect.poll(() => clockAt(page, 'paused').isVisible()).toBe(true);
});
