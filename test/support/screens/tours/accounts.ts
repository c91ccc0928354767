import { sessionNearEvent } from '../session-fixtures.ts';
import { desktopTour, type ScreenTour } from './tour.ts';

const TOOLS = 'Administrative Tools';
const built = () => sessionNearEvent('fault.struck', -1000);

/** Local administrators and user rights assignment (L-47, L-48). */
const rights = desktopTour('Local groups and user rights', built, 'NODE2', async (driver, check) => {
  const { page } = driver;
  await driver.start(TOOLS, 'Computer Management');
  await driver.row('Administrators').waitFor();
  await check('computer management');
  await driver.row('Administrators').dblclick();
  const sheet = page.getByRole('dialog', { name: 'Administrators Properties' });
  await sheet.getByRole('option', { name: 'Domain Admins' }).click();
  await check('local administrators');
  await sheet.getByRole('button', { name: 'Add...' }).press('Enter');
  await page.getByRole('dialog', { name: 'Select Users or Groups' }).waitFor();
  await check('select users or groups');
  await page.keyboard.type('nobody');
  await page.keyboard.press('Enter');
  await page.getByText('The account was not found').waitFor();
  await page.keyboard.press('Enter');
  await page.getByRole('combobox').fill('corp\\schema admins');
  await page.keyboard.press('Enter');
  await sheet.getByRole('option', { name: 'CORP\\Schema Admins' }).waitFor();
  await sheet.getByRole('button', { name: 'OK' }).press('Enter');
  await sheet.waitFor({ state: 'detached' });
  await driver.press('Close Computer Management');
  await driver.start(TOOLS, 'Local Security Policy');
  await driver.row('Log on as a service').waitFor();
  await check('user rights assignment');
  await driver.row('Log on as a service').dblclick();
  const right = page.getByRole('dialog', { name: 'Log on as a service Properties' });
  await right.getByRole('option').first().click();
  await right.getByRole('button', { name: 'Remove' }).press('Enter');
  await right.getByText('No members').waitFor();
  await driver.press('Cancel');
});

const membership = desktopTour('Group membership', built, 'NODE1', async (driver, check) => {
  const { page } = driver;
  await driver.start(TOOLS, 'Active Directory Users and Computers');
  await driver.row('Administrator').dblclick();
  await driver.tab('Member Of');
  await page.getByRole('option', { name: 'Enterprise Admins' }).waitFor();
  await check('member of');
  await driver.press('Cancel');
});

/** Logs off, then logs on from the welcome screen with the keyboard. */
const logon = desktopTour('Logging on', built, 'NODE1', async (driver, check) => {
  const { page } = driver;
  await driver.press('Start');
  await driver.pick('Log Off Administrator...');
  await page.getByText('Do you want to log off').waitFor();
  await page.keyboard.press('Enter');
  await page.getByRole('heading', { name: 'Welcome to Windows' }).waitFor();
  await check('welcome to windows');
  await page.keyboard.press('Enter');
  const dialog = page.getByRole('dialog', { name: 'Log On to Windows' });
  await dialog.waitFor();
  await check('log on to windows');
  await page.keyboard.type('passw0rd!');
  await page.keyboard.press('Enter');
  await page.getByText('Windows could not log you on').waitFor();
  await page.keyboard.press('Enter');
  await dialog.getByLabel('Password:').fill('Passw0rd!');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Start', exact: true }).waitFor();
});

/** Tours of the logon, group membership and permission screens. */
export const accountTours: readonly ScreenTour[] = [rights, membership, logon];
