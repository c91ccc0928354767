import type { Locator, Page } from 'playwright-core';
import { describe, expect, inject, it } from 'vitest';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { exportRun, importRun, openWithFakeClock } from '../support/screens/game-page.ts';
import { recoverySessionBeforeCommand, sessionNearEvent } from '../support/screens/session-fixtures.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';
import { openClusterAdministrator } from '../support/screens/tours/cluster.ts';

/** Drags one row onto another with the mouse. */
async function drag(page: Page, from: Locator, to: Locator): Promise<void> {
  const [start, end] = [await from.boundingBox(), await to.boundingBox()];
  if (start === null || end === null) throw new Error('There is nothing to drag.');
  await page.mouse.move(start.x + 60, start.y + start.height / 2);
  await page.mouse.down();
  // Hold the button as a slow user would.
  await page.clock.fastForward(600);
  await page.mouse.move(end.x + 40, end.y + end.height / 2, { steps: 6 });
  await page.mouse.up();
}

describe('keyboard and mouse input works as in the real consoles', () => {
  it('F5 refreshes only the list, groups and resources can be dragged, and a click does not deselect', async () => {
    const page = await openWithFakeClock(await workerBrowser(), inject('baseUrl'));
    const built = sessionNearEvent('fault.struck', -300_000);
    await importRun(page, built);
    const desk = new DesktopDriver(page);
    await desk.openScreen('NODE1');
    await openClusterAdministrator(desk);
    const tree = page.getByRole('treegrid', { name: 'Cluster tree' });
    const line = (name: string) => tree.getByRole('row', { name, exact: true }).first();

    await line('EVS1').click();
    await page.keyboard.press('F5');
    await desk.pick('View', 'Refresh');
    expect(await line('EVS1').getAttribute('aria-selected')).toBe('true');

    // Dragging a resource asks for the same confirmation as the menu command. Core resources cannot be moved.
    await line('Cluster Group').click();
    await drag(page, desk.row('MSDTC'), line('EVS1'));
    await page.getByText('not allowed on a core cluster resource').waitFor();
    await desk.press('OK');
    await line('EVS1').click();
    await drag(page, desk.row('EVS1 IP Address'), line('Cluster Group'));
    await page
      .getByText('Do you want to move resource "EVS1 IP Address" to group "Cluster Group"?')
      .waitFor();
    await desk.press('No');
    await drag(page, line('EVS1'), line('NODE2'));
    const { log } = await exportRun(page);
    expect(log.slice(built.log().length).map(({ command }) => command)).toEqual([
      { type: 'changeResourceGroup', resource: 'MSDTC', group: 'EVS1' },
      { type: 'moveGroup', group: 'EVS1', to: 'NODE2' },
    ]);
    await desk.escape();

    await desk.press('Close Cluster Administrator - [MAILCLUS]');
    await desk.start('Control Panel', 'Network Connections');
    await desk.openContextMenu(desk.row('Public'));
    await desk.pick('Properties');
    const sheet = page.getByRole('dialog', { name: 'Public Properties' });
    await sheet.getByRole('option', { name: 'Internet Protocol (TCP/IP)' }).click();
    await sheet.getByRole('button', { name: 'Properties', exact: true }).click();
    await page.getByRole('dialog', { name: 'Internet Protocol (TCP/IP) Properties' }).waitFor();
    expect(pageProblems(page)).toEqual([]);
  });

  it('Enter connects to the cluster, and the list keeps the focus when a row is deleted', async () => {
    const page = await sharedDesktopPage();
    const session = sessionNearEvent('fault.struck', -300_000);
    session.submit({ type: 'createGroup', group: 'Spare', description: '', preferredOwners: [] });
    await importRun(page, session);
    const desk = new DesktopDriver(page);
    await desk.openScreen('NODE1');
    await desk.start('Administrative Tools', 'Cluster Administrator');
    await page.locator('[role=combobox]:focus').waitFor();
    await page.keyboard.press('Enter');
    await page.getByRole('treegrid').getByRole('row', { name: 'Groups', exact: true }).first().click();
    const spare = page.getByRole('grid').getByRole('row', { name: 'Spare' });
    await spare.click();
    await page.keyboard.press('Delete');
    await page.getByRole('button', { name: 'Yes', exact: true }).press('Enter');
    await spare.waitFor({ state: 'detached' });
    await page.locator('.c-list-row:focus-within').waitFor();
    await desk.pick('File', 'Exit');
    await page.locator('.c-desktop-icon', { hasText: 'Cluster Administrator' }).press('Enter');
    await page.locator('[role=combobox]:focus').press('Enter');
    await page.locator('[role=treegrid]:focus-within').waitFor();
    expect(pageProblems(page)).toEqual([]);
  });

  it('text-mode Setup accepts keys without a prior click and reports an empty drive', async () => {
    const page = await sharedDesktopPage();
    await importRun(page, recoverySessionBeforeCommand('restoreNode'));
    await new DesktopDriver(page).openScreen('NODE1');
    await page.getByText('Operating system not found').waitFor();
    await page.keyboard.press('Enter');
    await page.getByText('Welcome to Setup').waitFor();
    await page.keyboard.press('F2');
    await page.getByText('Insert the disk labeled').waitFor();
    await page.keyboard.press('Enter');
    await page.getByRole('alert').getByText('The drive is empty').waitFor();
    expect(pageProblems(page)).toEqual([]);
  });
});
