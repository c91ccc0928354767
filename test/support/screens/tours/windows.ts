import { clockAt, setSpeed } from '../../play/controls.ts';
import { sessionBeforeCommand, sessionNearEvent } from '../session-fixtures.ts';
import { nodePreparationTours } from './node-preparation.ts';
import { desktopTour, type ScreenTour } from './tour.ts';
import { windowsSetupTours } from './windows-setup.ts';

const TOOLS = 'Administrative Tools';
const unconfigured = () => sessionBeforeCommand(({ type }) => type === 'configureConnection');
const withServiceAccount = () => sessionBeforeCommand(({ type }) => type === 'createCluster');

const desktop = desktopTour('Desktop', unconfigured, 'NODE1', async (driver, check) => {
  await check('desktop');
  await driver.press('Start');
  await driver.page.getByRole('menuitem', { name: TOOLS, exact: true }).click();
  await driver.page.getByRole('menuitem', { name: 'Event Viewer' }).waitFor();
  await check('start menu, folder');
  await driver.escape();
  await driver.escape();
  await driver.press('Start');
  await driver.pick('Shut Down...');
  await check('shut down');
});

const directory = desktopTour(
  'Active Directory Users and Computers',
  withServiceAccount,
  'NODE1',
  async (driver, check) => {
    const { page } = driver;
    await driver.start(TOOLS, 'Active Directory Users and Computers');
    await page.getByRole('row', { name: 'Users', exact: true }).first().click();
    await check('users and computers');
    await driver.row('Cluster Service').dblclick();
    await check('user properties general');
    await driver.tab('Account');
    await check('user properties account');
    await driver.press('Cancel');
    await driver.openContextMenu(driver.row('Cluster Service'));
    await driver.pick('Reset Password...');
    await check('reset password');
    await driver.press('Cancel');
    await driver.row('Cluster Service').click();
    await page.keyboard.press('Delete');
    await page.getByRole('alertdialog').waitFor();
    await driver.press('No');
  },
);

const viewer = desktopTour(
  'Event Viewer',
  () => sessionNearEvent('fault.struck', 180_000),
  'NODE2',
  async (driver, check) => {
    const { page } = driver;
    await driver.start(TOOLS, 'Event Viewer');
    const removed = page.getByRole('grid').getByRole('row').filter({ hasText: '1135' }).first();
    await removed.waitFor();
    await check('event viewer, after a failure');
    await removed.dblclick();
    await page.getByRole('dialog', { name: 'Event Properties' }).waitFor();
    await check('event properties, 1135');
    await driver.press('Open reference entry V-38');
    await check('event reference');
    await driver.press('Close');
    await driver.press('OK');
    await page.keyboard.press('Control+f');
    await driver.fill('Find what:', 'membership');
    await driver.press('Find Next');
    await page.getByText(/^No more matching events|^Found/).waitFor();
    await check('find in log');
    await driver.press('Close');
    await driver.pick('View', 'Filter...');
    await driver.fill('Event ID:', 'x');
    await check('filter, invalid event id');
    await driver.fill('Event ID:', '1153');
    await driver.press('OK');
    await page
      .getByText(/^Filter: /)
      .first()
      .waitFor();
    await driver.pick('View', 'Filter...');
    await driver.fill('Event ID:', '4711');
    await driver.press('OK');
    await page.getByText('No events match the filter').waitFor();
    await check('event viewer, nothing matches');
  },
);

const clusterLog = desktopTour(
  'cluster.log',
  () => sessionNearEvent('fault.struck', 180_000),
  'NODE2',
  async (driver, check) => {
    const { page } = driver;
    await driver.start('All Programs', 'Accessories', 'cluster.log - Notepad');
    const lines = page.getByRole('listbox', { name: 'cluster.log on NODE2' });
    await lines.getByRole('option').first().waitFor();
    await page.keyboard.press('Control+f');
    await driver.fill('Find what:', 'arbitration started');
    await driver.press('Find Next');
    await page.getByText(/^Found: .*bus reset/).waitFor();
    await check('find in cluster.log');
    await driver.press('Close');
    await check('cluster.log, line selected');
    await page.keyboard.press('Control+g');
    await check('go to in cluster.log');
    await driver.fill('Line number', '3');
    await page.keyboard.press('Enter');
    await page.getByRole('dialog', { name: 'Go To Line' }).waitFor({ state: 'detached' });
    await driver.pick('View');
    await page.getByRole('menuitemcheckbox', { name: 'Word Wrap' }).click();
    await check('cluster.log, unwrapped');
  },
);

const noClusterLog = desktopTour('cluster.log, empty', unconfigured, 'NODE1', async (driver, check) => {
  await driver.start('All Programs', 'Accessories', 'cluster.log - Notepad');
  await driver.page.getByText('the Cluster service has never run on this server').waitFor();
  await check('cluster.log, empty');
});

const services = desktopTour(
  'Services',
  () => sessionNearEvent('users.connected', 1000),
  'NODE1',
  async (driver, check) => {
    await driver.start(TOOLS, 'Services');
    const cluster = driver.row('Cluster Service');
    await cluster.waitFor();
    await check('services');
    await driver.openContextMenu(cluster);
    await driver.pick('Properties');
    await driver.page.getByRole('dialog', { name: 'Cluster Service Properties' }).waitFor();
    await check('service general');
    for (const tab of ['Log On', 'Recovery', 'Dependencies']) {
      await driver.tab(tab);
      await check(`service ${tab}`);
    }
    await driver.tab('General');
    await driver.press('Stop');
    await driver.page.getByText('Service status: Stopping').waitFor();
    await driver.press('Cancel');
    await driver.row('Exchange POP3').dblclick();
    await driver.page.getByRole('button', { name: 'Startup type' }).waitFor();
    await driver.choose('Startup type', 'Manual');
    await driver.press('Apply');
  },
);

const taskManager = desktopTour(
  'Task Manager',
  () => sessionNearEvent('fault.struck', -5000),
  'NODE2',
  async (driver, check) => {
    const { page } = driver;
    await driver.start('All Programs', 'Accessories', 'Windows Task Manager');
    await driver.row('clussvc.exe').click();
    await check('task manager, processes');
    await driver.tab('Performance');
    await page.getByText('This node does not host an Exchange Virtual Server.').waitFor();
    await setSpeed(page, '60×');
    await clockAt(page, 1).waitFor();
    await setSpeed(page, '60×');
    await page.getByText('500 of 500 connected').waitFor();
    await setSpeed(page, 'Pause');
    await check('task manager, performance after the failover');
    await driver.tab('Networking');
    await driver.row('Private').waitFor();
    await check('task manager, networking');
    await driver.pick('View');
    await page.getByRole('menuitemcheckbox', { name: 'Processes' }).waitFor();
    await page.getByRole('menuitemcheckbox', { name: 'Processes' }).click();
    await driver.row('store.exe').waitFor();
    const byName = page.getByRole('columnheader', { name: 'Image Name' });
    await byName.click();
    await page.locator('[aria-sort=ascending]').waitFor();
    await byName.click();
    await page.locator('[aria-sort=descending]').waitFor();
    await driver.openContextMenu(driver.row('taskmgr.exe'));
    await driver.pick('End Process');
    await page.getByRole('alertdialog').waitFor();
    await driver.press('Yes');
    await page.getByRole('tab', { name: 'Networking' }).waitFor({ state: 'detached' });
  },
);

/** Tours of the built-in Windows consoles. */
export const windowsTours: readonly ScreenTour[] = [
  desktop,
  ...windowsSetupTours,
  ...nodePreparationTours,
  directory,
  viewer,
  clusterLog,
  noClusterLog,
  services,
  taskManager,
];
