import { sessionBeforeCommand } from '../session-fixtures.ts';
import { desktopTour, type ScreenTour } from './tour.ts';

const noNetwork = desktopTour(
  'No network connection',
  () => sessionBeforeCommand(({ type }) => type === 'configureConnection'),
  'NODE1',
  async (driver, check) => {
    await driver.start('Administrative Tools', 'Active Directory Users and Computers');
    await driver.page.getByText('A domain controller for corp.example could not be contacted').waitFor();
    await check('users and computers, unreachable');
    await driver.press('Close Active Directory Users and Computers');
    await driver.start('Exchange CD', 'Setup');
    await driver.page.getByRole('heading', { name: /Welcome to the Exchange/ }).waitFor();
    await driver.next('License Agreement');
    await driver.page.getByText('I agree').click();
    await driver.next('Component Selection');
    await driver.next('Prerequisites');
    await check('setup checks, failed');
  },
);

const forestPrep = desktopTour(
  'ForestPrep',
  () => sessionBeforeCommand(({ type }) => type === 'createCluster'),
  'NODE1',
  async (driver, check) => {
    const { page } = driver;
    await driver.start('Exchange CD', 'Setup');
    await driver.next('License Agreement');
    await page.getByText('I agree').click();
    await driver.next('Component Selection');
    await page.getByRole('button', { name: 'Action for Microsoft Exchange' }).first().click();
    await page.getByRole('option', { name: 'ForestPrep', exact: true }).click();
    await check('setup components, ForestPrep');
    await driver.next('Prerequisites');
    await driver.next('Installation Summary');
    await driver.next('Component Progress');
    await driver.fastForward();
    await page.getByText('The forest has been prepared for Exchange.').waitFor();
  },
);

/** Tours of Exchange Setup and its prerequisites. */
export const exchangeTours: readonly ScreenTour[] = [noNetwork, forestPrep];
