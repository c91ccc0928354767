import { openWiringList } from '../../play/controls.ts';
import { importRun } from '../game-page.ts';
import {
  iscsiArraySession,
  sessionBeforeCommand,
  sessionBeforeDomainJoin,
  twoServerSessionBeforeCommand,
} from '../session-fixtures.ts';
import { sharedDesktopPage } from '../shared-page.ts';
import { desktopTour, pageTour, type ScreenTour } from './tour.ts';

const TOOLS = 'Administrative Tools';
const unconfigured = () => twoServerSessionBeforeCommand(({ type }) => type === 'configureConnection');
const unclustered = () => sessionBeforeCommand(({ type }) => type === 'createCluster');

const connections = desktopTour('Network Connections', unconfigured, 'NODE1', async (driver, check) => {
  const { page } = driver;
  await driver.start('Control Panel', 'Network Connections');
  const second = driver.row('Local Area Connection 2');
  await second.waitFor();
  await check('network connections');
  await driver.openContextMenu(second);
  await driver.pick('Rename');
  await check('rename connection');
  await driver.press('Cancel');
  await driver.openContextMenu(second);
  await driver.pick('Status');
  await check('connection status');
  await driver.tab('Support');
  await check('connection status support');
  await driver.press('Repair');
  await page.getByRole('alertdialog').waitFor();
  await driver.press('OK');
  await driver.tab('General');
  await driver.press('Properties');
  await check('connection properties, opened from status');
  await page
    .getByRole('dialog', { name: 'Local Area Connection 2 Properties' })
    .getByRole('button', { name: 'Properties', exact: true })
    .click();
  await page.getByText('Use the following IP address:').click();
  await driver.fillAddress('IP address:', '10.1.0.21');
  await page.keyboard.press('Tab');
  await check('tcpip');
  await driver.press('Advanced...');
  await check('advanced tcpip ip settings');
  await driver.tab('DNS');
  await check('advanced tcpip dns');
  await driver.tab('WINS');
  await driver.press('Add...');
  await driver.fillAddress('WINS server:', '10.1.0.10');
  await check('wins server');
  await driver.press('Add');
  await page.getByRole('option', { name: '10.1.0.10', exact: true }).waitFor();
  await check('advanced tcpip wins');
  await driver.press('OK');
  await driver.fillAddress('IP address:', '999');
  await page.getByText('999 is not a valid entry').waitFor();
});

const iscsiArray = pageTour(
  'iSCSI array',
  async (page, check) => {
    await importRun(page, iscsiArraySession());
    await openWiringList(page);
    await page.getByRole('button', { name: 'Settings for ARRAY1' }).click();
    await page.getByText('NODE1: initiator not logged on').first().waitFor();
    await check('array with iSCSI ports');
  },
  sharedDesktopPage,
);

/** Tries an unreachable target portal, then sets up a persistent logon to an iSCSI array (T-18). */
const initiator = desktopTour('iSCSI Initiator', iscsiArraySession, 'NODE1', async (driver, check) => {
  const { page } = driver;
  await driver.start('Control Panel', 'iSCSI Initiator');
  await page.getByLabel('Initiator node name').waitFor();
  await driver.tab('Target Portals');
  await driver.press('Add...');
  await driver.fillAddress('IP address', '192.168.131.101');
  await driver.press('OK');
  await page.getByText('could not connect to a target portal').waitFor();
  await check('target portal, unreachable');
  await page.getByRole('alertdialog').getByRole('button', { name: 'OK' }).click();
  await driver.fillAddress('IP address', '192.168.130.101');
  await driver.press('OK');
  await driver.row('192.168.130.101').waitFor();
  await driver.tab('Available Targets');
  await driver.row('iqn.2003-01.com.example:array1').click();
  await driver.press('Log On...');
  await page.getByText('Automatically restore this connection').click();
  await check('log on to target');
  await driver.press('OK');
  await page.getByText('Connected', { exact: true }).waitFor();
  await driver.tab('Persistent Targets');
  await driver.row('iqn.2003-01.com.example:array1').waitFor();
  await check('persistent targets');
});

/** Changes the binding order with the keyboard (W-37). */
const bindings = desktopTour('Binding order', unclustered, 'NODE1', async (driver, check) => {
  const { page } = driver;
  await driver.start('Control Panel', 'Network Connections');
  await driver.row('Private').waitFor();
  await page.keyboard.press('F10');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Enter');
  await page.getByRole('menuitem', { name: 'Advanced Settings...' }).waitFor();
  await page.keyboard.press('Enter');
  const sheet = page.getByRole('dialog', { name: 'Advanced Settings' });
  await sheet.waitFor();
  await check('advanced settings');
  await sheet.getByRole('listbox').press('ArrowDown');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await sheet.getByRole('option').first().filter({ hasText: 'Private' }).waitFor();
  await sheet.getByRole('button', { name: 'OK' }).press('Enter');
  await sheet.waitFor({ state: 'detached' });
  await driver.pick('Advanced', 'Network Teaming...');
  for (const name of ['Public', 'Private']) await page.getByText(`${name} (port NIC`).click();
  await driver.press('Create Team');
  await page.getByRole('button', { name: 'Dissolve' }).waitFor();
  await check('network teaming');
  await driver.press('Close');
  await driver.row('Team').waitFor();
});

const disks = desktopTour('Disk Management', unclustered, 'NODE1', async (driver, check) => {
  const { page } = driver;
  await driver.start(TOOLS, 'Disk Management');
  const volume = page.getByRole('option', { name: /^Disk 1.*Healthy/ });
  await volume.click({ button: 'right' });
  await driver.pick('Change Drive Letter and Paths...');
  await page.getByText('Mount in an empty NTFS folder').click();
  await driver.fill('Folder:', 'C:\\Logs');
  await check('change letter, folder on the system disk');
  await page.getByText('Remove the drive letter', { exact: true }).click();
  await driver.press('OK');
  await page.getByRole('alertdialog').waitFor();
  await driver.press('No');
  await driver.press('Cancel');
  await volume.click({ button: 'right' });
  await driver.pick('Format...');
  await check('format');
  await driver.press('Cancel');
  await check('disk management, volume');
});

/** Converts a disk to dynamic, deletes its volume and reverts it to basic (L-31). */
const dynamic = desktopTour('Dynamic disks', unclustered, 'NODE1', async (driver, check) => {
  const { page } = driver;
  await driver.start(TOOLS, 'Disk Management');
  const disk = page.getByRole('option', { name: /^Disk 2/ });
  const choose = async (name: string) => {
    await disk.click({ button: 'right' });
    await driver.pick(name);
  };
  const answer = async (button: string) => {
    await driver.press(button);
    await page.getByRole('alertdialog').waitFor({ state: 'detached' });
  };
  await disk.waitFor();
  await choose('Convert to Dynamic Disk...');
  await page.getByRole('alertdialog').waitFor();
  await answer('Yes');
  await page.getByRole('option', { name: /^Disk 2 Dynamic.*Healthy/ }).waitFor();
  await check('disk management, dynamic');
  await disk.click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Revert To Basic Disk...' }).waitFor();
  await driver.pick('Delete Volume...');
  await page.getByRole('alertdialog').waitFor();
  await answer('Yes');
  await choose('New Volume...');
  await driver.next('Select Volume Type');
  await check('volume type');
  await driver.press('Cancel');
  // Use only the keyboard. Revert is the last menu item, and Enter confirms it.
  await disk.press('Shift+F10');
  await page.keyboard.press('End');
  await page.keyboard.press('Enter');
  await page.getByRole('alertdialog').waitFor();
  await page.keyboard.press('Enter');
  await page.getByRole('option', { name: /^Disk 2 Basic.*Unallocated/ }).waitFor();
});

/**
 * Joins a computer to the domain after a failed attempt, then restarts it (L-46). The dialogs are operated by
 * keyboard.
 */
const joining = desktopTour('System Properties', sessionBeforeDomainJoin, 'NODE2', async (driver, check) => {
  const { page } = driver;
  await driver.start(TOOLS, 'Active Directory Users and Computers');
  await page.getByText('is not a member of a domain').waitFor();
  await driver.press('Close Active Directory Users and Computers');
  await driver.start('Control Panel', 'System');
  await page.getByRole('tab', { name: 'General' }).waitFor();
  await check('system general');
  await page.getByRole('tab', { name: 'General' }).press('ArrowRight');
  await page.getByText('WORKGROUP', { exact: true }).waitFor();
  await page.getByRole('button', { name: 'Change...' }).press('Enter');
  const changes = page.getByRole('dialog', { name: 'Computer Name Changes' });
  await changes.getByRole('radio', { name: 'Workgroup' }).press('ArrowUp');
  await check('computer name changes');
  await changes.getByRole('textbox', { name: 'Domain name:' }).press('Tab');
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.type('corp.exampel');
  await page.keyboard.press('Enter');
  await page.getByText('The specified domain was not found').waitFor();
  await page.keyboard.press('Enter');
  await changes.getByRole('textbox', { name: 'Domain name:' }).fill('corp.example');
  await page.keyboard.press('Enter');
  await page.getByText('Welcome to the corp.example domain').waitFor();
  await page.keyboard.press('Enter');
  await page.getByText('You must restart').waitFor();
  await page.keyboard.press('Enter');
  await page.getByText('The changes will take effect').waitFor();
  await check('system computer name, joined');
  await page.getByRole('button', { name: 'OK', exact: true }).press('Enter');
  await page.getByText('Do you want to restart the computer now?').waitFor();
  await page.keyboard.press('Enter');
  await page.getByText('Windows is shutting down').waitFor();
});

/** Tours of the network, iSCSI, disk and domain settings that prepare Windows for clustering. */
export const nodePreparationTours: readonly ScreenTour[] = [
  connections,
  iscsiArray,
  initiator,
  bindings,
  disks,
  dynamic,
  joining,
];
