import { minutes } from '#kernel';
import { windowsSetupSession } from '../session-fixtures.ts';
import { desktopTour, type ScreenTour } from './tour.ts';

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

export const windowsSetupTours: readonly ScreenTour[] = [installing, servicing];
