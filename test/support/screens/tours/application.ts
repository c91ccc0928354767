import type { DesktopDriver } from '../desktop-driver.ts';
import { sessionBeforeCommand } from '../session-fixtures.ts';
import { openClusterAdministrator } from './cluster.ts';
import { desktopTour, type ScreenTour } from './tour.ts';

/** Opens an Advanced Properties category and checks each tab. */
async function checkAdvancedProperties(
  driver: DesktopDriver,
  check: (screen: string) => Promise<void>,
  category: string,
  tabs: readonly string[],
) {
  await driver.page.getByRole('option', { name: category }).click();
  await driver.press('Advanced Properties...');
  for (const tab of tabs) {
    await driver.tab(tab);
    await check(`application advanced ${category} ${tab}`);
  }
  await driver.press('OK');
}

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
    await check('application resource group');
    await driver.next('Resource Group Name');
    await check('application group name, empty');
    await driver.fill('Name', 'PRINT');
    await driver.next('Virtual Server Access Information');
    await driver.fill('Network name', 'NODE1');
    await driver.fillAddress('IP address', '10.1.0.77');
    await check('application access, rejected');
    await driver.fill('Network name', 'PRINT');
    await driver.next('Advanced Properties for the Virtual Server');
    await check('application advanced');
    await checkAdvancedProperties(driver, check, 'Resource Group', ['General']);
    await checkAdvancedProperties(driver, check, 'IP Address Resource', ['General', 'Parameters']);
    await driver.next('Create Application Cluster Resource');
    await check('application, create resource');
    await driver.next('Application Resource Type');
    await check('application type');
    await driver.choose('Resource type', 'Generic Service');
    await driver.next('Application Resource Name and Description');
    await driver.fill('Name', 'Print Queue');
    await check('application resource name');
    await driver.next('Application Resource Dependencies');
    await driver.page.getByRole('option', { name: 'PRINT Network Name' }).first().click();
    await driver.press('Add ->');
    await driver.next('Generic Service Parameters');
    await driver.fill('Service name', 'PrintQueue');
    await driver.next('Registry Replication');
    await driver.next(/Completing/);
    await check('application completing');
  },
);

/** Tours of the Cluster Application Wizard. */
export const applicationTours: readonly ScreenTour[] = [configuring];
