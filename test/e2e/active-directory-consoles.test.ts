import type { Page } from 'playwright-core';
import { describe, expect } from 'vitest';
import { defineScreenTests } from '../support/screens/define-screen-tests.ts';
import type { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { brokenDirectorySession } from '../support/screens/directory-console-sessions.ts';
import { desktopTour } from '../support/screens/tours/tour.ts';

const TOOLS = 'Administrative Tools';
const USERS = 'Active Directory Users and Computers';

const treeItem = (page: Page, name: string) => page.getByRole('treegrid').getByText(name, { exact: true });
const checkBox = (page: Page, name: string) => page.getByRole('checkbox', { name });

async function command(driver: DesktopDriver, row: string, item: string): Promise<void> {
  await driver.openContextMenu(driver.row(row));
  await driver.pick(item);
}

/** Adds a name to the open member list with the keyboard. */
async function addMember(driver: DesktopDriver, name: string): Promise<void> {
  const dialog = driver.page.getByRole('dialog', { name: 'Select Users or Groups' });
  await driver.page.getByRole('button', { name: 'Add...' }).press('Enter');
  await dialog.getByRole('combobox').fill(name);
  await driver.page.keyboard.press('Enter');
  await dialog.waitFor({ state: 'detached' });
}

const computers = desktopTour('Computer objects', brokenDirectorySession, 'NODE1', async (driver, check) => {
  const { page } = driver;
  await driver.start(TOOLS, USERS);
  await treeItem(page, 'Domain Controllers').click();
  await driver.row('DC2').waitFor();
  await treeItem(page, 'Computers').click();
  await driver.pick('Action', 'Properties');
  await checkBox(page, 'Allow Create Computer Objects').press('Space');
  await check('computers container');
  await driver.press('Apply');
  expect(await page.getByRole('button', { name: 'Apply' }).isDisabled()).toBe(true);
  await driver.press('OK');
  await command(driver, 'EVS1', 'Disable Account');
  await driver.press('Yes');
  await driver.row('EVS1').getByText('Account is disabled').waitFor();
  await driver.pick('Action', 'New', 'Computer');
  await driver.fill('Computer name:', 'evs1');
  await page.keyboard.press('Enter');
  await page.getByText('A computer object named EVS1 already exists.').waitFor();
  await page.keyboard.press('Enter');
  await driver.fill('Computer name:', 'evs2');
  await check('new computer');
  await driver.press('OK');
  await driver.row('EVS2').waitFor();
  await check('computer objects');
  await driver.row('EVS2').dblclick();
  await driver.tab('Security');
  await checkBox(page, 'Allow Reset Password').press('Space');
  await driver.press('Apply');
  expect(await page.getByRole('button', { name: 'Apply' }).isDisabled()).toBe(true);
  await driver.press('OK');
  await command(driver, 'EVS1', 'Enable Account');
  await driver.row('EVS1').getByText('Cluster network name').waitFor();
  await command(driver, 'EVS1', 'Reset Account');
  await driver.press('Yes');
  await driver.row('EVS2').click();
  await page.keyboard.press('Delete');
  await driver.press('Yes');
  await page.getByRole('row', { name: 'EVS2' }).waitFor({ state: 'detached' });
});

const users = desktopTour('Users and groups', brokenDirectorySession, 'NODE1', async (driver, check) => {
  const { page } = driver;
  await driver.start(TOOLS, USERS);
  await command(driver, 'Cluster Service', 'Enable Account');
  await driver.row('Cluster Service').dblclick();
  await driver.tab('Account');
  expect(await checkBox(page, 'Account is disabled').isChecked()).toBe(false);
  await checkBox(page, 'Account is locked out').press('Space');
  await driver.press('Apply');
  expect(await checkBox(page, 'Account is locked out').isDisabled()).toBe(true);
  await driver.press('OK');
  await driver.row('Exchange Domain Servers').dblclick();
  await addMember(driver, 'node2$');
  await page.getByRole('listbox', { name: 'Members:' }).getByText('NODE2').waitFor();
  await check('exchange group');
  await driver.press('OK');
  await driver.pick('Action', 'New', 'User');
  await driver.fill('Full name:', 'Ada King');
  await driver.fill('User logon name:', 'ada');
  await driver.next('Password');
  for (const label of ['Password:', 'Confirm password:']) await driver.fill(label, 'Analyt1cal');
  await driver.next('Exchange mailbox');
  await check('new mailbox');
  await driver.next('Summary');
  await driver.press('Finish');
  await driver.row('Ada King').dblclick();
  await expect.poll(() => page.getByLabel('E-mail:').inputValue()).toBe('ada@corp.example');
});

const policies = desktopTour('Group Policy', brokenDirectorySession, 'NODE1', async (driver, check) => {
  const { page } = driver;
  const auditing = 'Manage auditing and security log';
  await driver.start(TOOLS, 'Group Policy');
  await treeItem(page, 'Security Options').click();
  await driver.row('LAN Manager hash').dblclick();
  await page.getByRole('radio', { name: 'Enabled' }).press('Space');
  await check('LAN Manager hash');
  await driver.press('OK');
  await driver.row('LAN Manager hash').getByText('Enabled').waitFor();
  await treeItem(page, 'User Rights Assignment').first().click();
  await driver.row(auditing).dblclick();
  await addMember(driver, 'exchange enterprise servers');
  await driver.press('OK');
  await driver.row(auditing).getByText('CORP\\Exchange Enterprise Servers').waitFor();
  await treeItem(page, 'User Rights Assignment').last().click();
  await driver.row('Log on as a service').getByText('Not Defined').dblclick();
  await addMember(driver, 'domain admins');
  await driver.press('OK');
  await driver.press('Close Group Policy');
  await driver.start(TOOLS, 'Local Security Policy');
  await driver.row('Log on as a service').getByText('Cluster Nodes Policy').waitFor();
  await check('right defined by policy');
  await driver.row('Log on as a service').dblclick();
  await addMember(driver, 'administrator');
  await page.getByText(/^Group Policy defines this right/).waitFor();
  await check('local change warning');
});

describe('Active Directory consoles', () => defineScreenTests([computers, users, policies]));
