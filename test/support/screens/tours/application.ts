import { sessionBeforeCommand } from '../session-fixtures.ts';
import { openClusterAdministrator } from './cluster.ts';
import { desktopTour, type ScreenTour } from './tour.ts';

/**
 * Covers the Cluster Application Wizard pages that it does not share with the New Resource wizard or a
 * property sheet.
 */
const configuring = desktopTour(
  'Cluster Application',
  () => sessionBeforeCommand(({ type }) => type === 'createGroup'),
  'NODE1',
  async (driver, check) => {
    await openClusterAdministrator(driver);
    await driver.row('Groups').click();
    await driver.pick('File', 'Configure Application');
    await driver.page.getByRole('heading', { name: /Welcome/ }).waitFor();
    await driver.next('Select or Create a Virtual Server');
    await check('application server');
    await driver.next('Resource Group for the Virtual Server');
    await driver.next('Resource Group Name');
    await driver.fill('Name', 'PRINT');
    await driver.next('Virtual Server Access Information');
    await driver.fill('Network name', 'NODE1');
    await driver.fillAddress('IP address', '10.1.0.77');
    await check('application access, rejected');
    await driver.fill('Network name', 'PRINT');
    await driver.next('Advanced Properties for the Virtual Server');
    await check('application advanced');
  },
);

/** Tours of the Cluster Application Wizard. */
export const applicationTours: readonly ScreenTour[] = [configuring];
