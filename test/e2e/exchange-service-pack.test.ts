import { describe, expect } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { defineScreenTests } from '../support/screens/define-screen-tests.ts';
import { lostDatabaseSession, smallStore } from '../support/screens/recovery-sessions.ts';
import { partialUpdateSession } from '../support/screens/service-pack-sessions.ts';
import { SystemManagerDriver } from '../support/screens/system-manager-driver.ts';
import { desktopTour } from '../support/screens/tours/tour.ts';

const blockedUpgrade = desktopTour(
  'Blocked upgrade',
  partialUpdateSession,
  'NODE2',
  async (driver, check) => {
    const { page } = driver;
    await driver.start('Administrative Tools', 'Cluster Administrator');
    await driver.press('OK');
    await page.getByText(/NODE2 \(6\.5\.7638\.2\) does not match .* EVS2 \(6\.5\.6944\.4\)/).waitFor();
    await page
      .getByRole('treegrid', { name: 'Cluster tree' })
      .getByText('Resources', { exact: true })
      .first()
      .click();
    await driver.row('EVS1 System Attendant').click();
    await driver.row('EVS2 System Attendant').click({ modifiers: ['Control'] });
    await driver.openContextMenu(driver.row('EVS2 System Attendant'));
    await driver.pick('Upgrade Exchange Virtual Server');
    await page.getByText(/Upgrades that run at the same time block each other/).waitFor();
    await page.getByText(/^EVS2 will be upgraded .* 6944\.4.* 7638\.2: Service Pack 2/).waitFor();
    await driver.press('Yes');
    await page.getByText(/^The upgrade of EVS2 is not responding/).waitFor();
    await check('upgrade, blocked');
    await page.getByRole('button', { name: 'Cancel Upgrade of EVS1' }).press('Enter');
    await page.getByText(/^The upgrade of EVS2 is not responding/).waitFor({ state: 'detached' });
    // The remaining upgrade completes, so NODE2 can now run EVS2.
    await page.getByText(/does not match/).waitFor({ state: 'detached' });
    expect(pageProblems(page)).toEqual([]);
  },
);

const canceledSetup = desktopTour('Canceled Setup', partialUpdateSession, 'NODE1', async (driver, check) => {
  const { page } = driver;
  const open = () => driver.start('Exchange CD', 'Exchange Service Pack Setup');
  await open();
  await page.getByText('Installed: Version 6.5 (Build 6944.4)').waitFor();
  await check('update, welcome');
  await driver.next('Service Pack Selection');
  await page.keyboard.press('Enter');
  await page.getByText('All prerequisites are met.').waitFor();
  await check('update, prerequisites');
  await driver.next('Installation Summary');
  await driver.next('Component Progress');
  await driver.press('Cancel');
  await page.getByText(/If you end Setup now, NODE1 has a mix of old and new files/).waitFor();
  await driver.press('Yes');
  await page.getByRole('heading', { name: 'Setup did not complete' }).waitFor();
  await driver.press('Finish');
  await open();
  await page.getByText(/^Setup was interrupted, and NODE1/).waitFor();
  await driver.start('Control Panel', 'Add or Remove Programs');
  await page.getByText(/Microsoft Exchange, .*Build 6944\.4.* Setup has not completed/).waitFor();
  expect(pageProblems(page)).toEqual([]);
});

const versions = desktopTour(
  'Server versions',
  lostDatabaseSession,
  smallStore.node,
  async (driver, check) => {
    await new SystemManagerDriver(driver.page).open();
    await driver.row('EVS2').getByText('Version 6.5 (Build 7226.6: Service Pack 1)').waitFor();
    await check('server versions');
  },
);

describe('Exchange service packs', () => defineScreenTests([blockedUpgrade, canceledSetup, versions]));
