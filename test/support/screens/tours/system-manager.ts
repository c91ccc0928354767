import type { Locator } from 'playwright-core';
import { fullEvsSession } from '../session-fixtures.ts';
import { desktopTour, type ScreenTour } from './tour.ts';

/** Covers the System Manager views in level 12, creates a storage group and a store, and moves mailboxes. */
const manager = desktopTour('Exchange System Manager', fullEvsSession, 'NODE2', async (driver, check) => {
  const { page } = driver;
  const tree = page.getByRole('treegrid', { name: 'Organization' });
  const treeRow = (name: string): Locator => tree.getByRole('row', { name }).first();
  const waitForClose = (name: string) => page.getByRole('dialog', { name }).waitFor({ state: 'detached' });
  await driver.start('All Programs', 'Microsoft Exchange', 'Exchange System Manager');
  await treeRow('EVS2').waitFor();
  await check('system manager, servers');
  await tree.getByText('Status', { exact: true }).click();
  await page.getByText('Microsoft Exchange MTA Stacks').waitFor();
  await check('system manager, status');
  await driver.openContextMenu(treeRow('EVS2'));
  await driver.pick('Properties');
  await driver.tab('Monitoring');
  await page.getByRole('option', { name: /MTA Stacks/ }).click();
  await check('server properties, monitoring');
  await driver.press('Remove');
  await driver.press('OK');
  await waitForClose('EVS2 Properties');

  await driver.openContextMenu(treeRow('EVS2'));
  await driver.pick('New', 'Storage Group...');
  await driver.fill('Transaction log location', 'S:\\Logs');
  await page.getByText('is not on a disk that belongs to EVS2').first().waitFor();
  await check('new storage group, wrong disk');
  await driver.fill('Name', 'Second Storage Group');
  await driver.fill('Transaction log location', 'U:\\Exchsrvr\\Second Storage Group');
  await driver.fill('System path location', 'U:\\Exchsrvr\\Second Storage Group');
  await driver.press('OK');
  await waitForClose('New Storage Group');

  await driver.openContextMenu(treeRow('Second Storage Group'));
  await driver.pick('Delete');
  await page.getByText('Delete Second Storage Group?').waitFor();
  await driver.press('No');
  await driver.openContextMenu(treeRow('Second Storage Group'));
  await driver.pick('New', 'Mailbox Store...');
  await driver.fill('Name', 'Sales');
  await driver.tab('Database');
  await page.getByText('also contains the transaction logs for Second Storage Group').waitFor();
  await check('new store, same disk as logs');
  await driver.fill('Exchange database', 'T:\\Exchsrvr\\Sales.edb');
  await driver.press('OK');
  await page.getByText('Sales was created').waitFor();
  await driver.press('Yes');
  await treeRow('Second Storage Group').click();
  await page.getByRole('gridcell', { name: 'Mounted' }).waitFor();
  await check('system manager, stores');

  await treeRow('EVS1').click();
  await treeRow('Mailbox Store (EVS1)').click();
  await page.keyboard.press('ArrowRight');
  await treeRow('Mailboxes').click();
  await driver.press('Exchange Tasks...');
  await driver.next('Available Tasks');
  await page.getByRole('row', { name: 'Sales (120)' }).click();
  await check('move, mailboxes');
  await driver.next(/^Move Mailbox/);
  await driver.choose('Mailbox store', 'Second Storage Group / Sales');
  await check('move, target');
  await driver.next('Corrupted Messages');
  await page.getByText('Skip corrupted items').click();
  await check('move, corrupted messages');
  await driver.next('Task Schedule');
  await check('move, schedule');
  await driver.next('Completing');
  await check('move, completing');
  await driver.press('Finish');
  await page.getByText('Mailboxes are being moved.').waitFor();
});

/** Covers the storage group, store and protocol dialogs, and the dismount confirmation. */
const dialogs = desktopTour('System Manager dialogs', fullEvsSession, 'NODE1', async (driver, check) => {
  const { page } = driver;
  const tree = page.getByRole('treegrid', { name: 'Organization' });
  const treeRow = (name: string): Locator => tree.getByRole('row', { name }).first();
  await driver.start('All Programs', 'Microsoft Exchange', 'Exchange System Manager');
  await treeRow('First Storage Group').waitFor();
  await driver.openContextMenu(treeRow('Mailbox Store (EVS1)'));
  await driver.pick('Properties');
  await driver.tab('Database');
  await driver.fill('Exchange database', 'S:\\Databases\\priv1.edb');
  await driver.press('OK');
  await page.getByText('Move the files now?').waitFor();
  await driver.press('No');
  await driver.press('Cancel');
  await driver.openContextMenu(treeRow('Public Folder Store (EVS1)'));
  await driver.pick('Move All Replicas...');
  await check('move all replicas');
  await driver.press('OK');
  await driver.openContextMenu(treeRow('Mailbox Store (EVS1)'));
  await driver.pick('Dismount Store');
  await page.getByText('Dismount Mailbox Store (EVS1)?').waitFor();
  await driver.press('No');
  await treeRow('Protocols').click();
  await page.keyboard.press('ArrowRight');
  await treeRow('SMTP').click();
  await page.keyboard.press('ArrowRight');
  await check('system manager, protocols');
  await driver.openContextMenu(treeRow('Default SMTP Virtual Server'));
  await driver.pick('Properties');
  await driver.choose('IP address', '(All Unassigned)');
  await page.getByText('Enable logging').click();
  await page.getByText('is on a local drive').waitFor();
  await check('smtp properties');
  await driver.press('Cancel');
  await treeRow('HTTP').click();
  await page.keyboard.press('ArrowRight');
  await driver.openContextMenu(treeRow('Exchange Virtual Server'));
  await driver.pick('Properties');
  await driver.tab('Access');
  await page.getByText('Require secure channel').click();
  await page.getByText(/At least one possible owner .* has no certificate/).waitFor();
  await check('http properties, access');
  await driver.press('OK');
});

/** Covers the Recipient Update Service, routing groups and the organization's display options. */
const organization = desktopTour(
  'Exchange organization settings',
  fullEvsSession,
  'NODE1',
  async (driver, check) => {
    const { page } = driver;
    const tree = page.getByRole('treegrid', { name: 'Organization' });
    const treeRow = (name: string): Locator => tree.getByRole('row', { name }).first();
    await driver.start('All Programs', 'Microsoft Exchange', 'Exchange System Manager');
    await treeRow('Recipients').click();
    await page.keyboard.press('ArrowRight');
    await treeRow('Recipient Update Services').click();
    await page.keyboard.press('ArrowRight');
    await driver.openContextMenu(tree.getByText('Recipient Update Service', { exact: true }));
    await driver.pick('Properties');
    await check('recipient update service');
    await driver.press('OK');
    await treeRow('Routing Groups').click();
    await page.keyboard.press('ArrowRight');
    await treeRow('First Routing Group').click();
    await page.keyboard.press('ArrowRight');
    await treeRow('Members').click();
    await page.getByRole('gridcell', { name: 'Master' }).waitFor();
    await check('system manager, routing group members');
    await driver.openContextMenu(treeRow('First Organization (Exchange)'));
    await driver.pick('Properties');
    await page.getByText('Display administrative groups').click();
    await check('organization properties');
    await driver.press('OK');
    await treeRow('First Administrative Group').waitFor();
  },
);

export const systemManagerTours: readonly ScreenTour[] = [manager, dialogs, organization];
