import { minutes } from '#kernel';
import { windowsSetupSession } from '../session-fixtures.ts';
import { desktopTour, type ScreenTour } from './tour.ts';

/** Steps through Windows Setup on a new server with the keyboard (L-1 to L-4). */
const setup = desktopTour(
  'Windows Setup',
  () => windowsSetupSession(),
  'NODE1',
  async (driver, check) => {
    const { page } = driver;
    await page.getByRole('heading', { name: 'Installation CD' }).waitFor();
    await check('windows setup, cd');
    await page.getByRole('radio', { name: /Standard Edition/ }).focus();
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { name: 'Computer Name and Administrator Password' }).waitFor();
    await driver.fill('Administrator password:', 'Adm1n-room');
    await driver.fill('Confirm password:', 'Adm1n-rom');
    await check('windows setup, passwords differ');
    await driver.fill('Confirm password:', 'Adm1n-room');
    await driver.next('Networking Settings');
    await check('windows setup, workgroup');
    await driver.next('Ready to Install');
    await check('windows setup, ready');
    await driver.press('Install');
    await page.getByText('Formatting the system drive').waitFor();
    await check('windows setup, text mode');
  },
);

/** Shows the graphical phase of Windows Setup in progress. */
const installing = desktopTour(
  'Windows Setup progress',
  () => windowsSetupSession(minutes(17)),
  'NODE1',
  async (driver, check) => {
    await driver.page.getByRole('listitem').filter({ hasText: 'Installing Windows' }).waitFor();
    await check('windows setup, graphical');
  },
);

/** Installs a service pack from CD and sets the clock on a new installation (F-30, F-31). */
const servicing = desktopTour(
  'Service pack and clock',
  () => windowsSetupSession(minutes(45)),
  'NODE1',
  async (driver, check) => {
    const { page } = driver;
    await driver.start('Windows CD', 'Service Pack Setup');
    await driver.next('Service Pack');
    await check('service pack, cds');
    await driver.press('Next >');
    await page.getByText('Archiving the current files').waitFor();
    await check('service pack, progress');
    await driver.start('Control Panel', 'Date and Time');
    await driver.fill('Time:', '23:61');
    await driver.fill('Time:', '23:59:00');
    await check('date and time, clock skew');
  },
);

export const windowsSetupTours: readonly ScreenTour[] = [setup, installing, servicing];
