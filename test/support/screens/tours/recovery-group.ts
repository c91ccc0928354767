import { lostDatabaseSession, runningRepairSession, smallStore } from '../recovery-sessions.ts';
import { SystemManagerDriver } from '../system-manager-driver.ts';
import { desktopTour, type ScreenTour } from './tour.ts';

const { node, store } = smallStore;

const creation = desktopTour(
  'New recovery storage group',
  lostDatabaseSession,
  node,
  async ({ page }, check) => {
    const driver = new SystemManagerDriver(page);
    await driver.open();
    await driver.command(driver.treeRow(store), 'Mount Store');
    await driver.press('Yes');
    await driver.showMailboxes(driver.treeRow(store));
    await check('mailboxes, dial tone');
    await driver.command(driver.treeRow(store), 'Properties');
    await driver.tab('Database');
    await check('store properties, backup times');
    await driver.press('Cancel');
    await driver.command(driver.treeRow('First Storage Group').last(), 'Properties');
    await page.getByText('Enable circular logging').click();
    await check('storage group properties, circular logging');
    await driver.press('Cancel');
    await driver.command(driver.treeRow('EVS2').first(), 'New', 'Recovery Storage Group...');
    await check('new recovery storage group');
    await driver.press('OK');
    await driver.command(driver.treeRow('Recovery Storage Group'), 'Add Database to Recover...');
    await check('add database to recover');
    await driver.press('OK');
    await driver.command(driver.treeRow(store).last(), 'Properties');
    await check('recovered store properties');
  },
);

const endRepair = desktopTour('Ending a database tool', runningRepairSession, node, async (driver) => {
  const process = driver.row('eseutil.exe');
  await driver.start('All Programs', 'Accessories', 'Windows Task Manager');
  await process.click();
  await driver.press('End Process');
  await driver.press('Yes');
  await process.waitFor({ state: 'detached' });
});

export const recoveryGroupTours: readonly ScreenTour[] = [creation, endRepair];
