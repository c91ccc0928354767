import type { Session } from '#session';
import type { DesktopDriver } from '../desktop-driver.ts';
import { frontEndSession } from '../session-fixtures.ts';
import { desktopTour, type ScreenTour } from './tour.ts';

const open = async (driver: DesktopDriver) => {
  await driver.start('Administrative Tools', 'Network Load Balancing Manager');
  await driver.page.getByRole('grid', { name: 'Hosts' }).waitFor();
};

/** Creates an NLB cluster, then opens the host and cluster properties. */
const balancing = desktopTour(
  'Network Load Balancing Manager',
  (): Session => frontEndSession(),
  'WEB1',
  async (driver, check) => {
    const { page } = driver;
    await open(driver);
    await driver.pick('Cluster');
    await driver.pick('New...');
    await check('nlb parameters');
    await driver.fillAddress('IP address', '10.1.0.50');
    await driver.fillAddress('Subnet mask', '255.255.0.0');
    await driver.fill('Full Internet name', 'mail.corp.example');
    await driver.next('Cluster IP Addresses');
    await check('nlb addresses');
    await driver.next('Port Rules');
    await check('nlb port rules');
    await driver.press('Add...');
    await check('nlb port rule');
    await driver.press('Cancel');
    await driver.next('Connect');
    await driver.fill('Host', 'WEB1');
    await driver.press('Connect');
    await page.getByText('Interfaces available for configuring a cluster').waitFor();
    await page.getByText('10.1.0.51').waitFor();
    await check('nlb connect');
    await driver.next('Host Parameters');
    await check('nlb host');
    await driver.press('Finish');
    await driver.row('WEB1').waitFor();
    await driver.fastForward();
    await driver.row('WEB1').click();
    await driver.pick('Host');
    await driver.pick('Host Properties');
    await driver.tab('Port Rules');
    await driver.row('0').click();
    await check('nlb host port rules');
    await driver.press('Edit...');
    await page.getByText('Equal', { exact: true }).last().click();
    await check('nlb host port rule');
    await driver.fill('Load weight', '20');
    await driver.press('OK');
    await driver.press('OK');
    await driver.pick('Host');
    await driver.pick('Control Ports...');
    await check('nlb control ports');
    await driver.press('Close');
    await driver.pick('Cluster', 'Control Hosts', 'Query');
    await page.getByText(/^Status of WEB1: /).waitFor();
    await check('nlb query result');
    await driver.pick('Cluster', 'Control Ports...');
    await check('nlb cluster control ports');
    await driver.press('Close');
    await driver.openContextMenu(page.getByRole('row', { name: /mail.corp.example/ }));
    await driver.pick('Refresh');
    await driver.pick('Cluster', 'Cluster Properties');
    await check('nlb properties');
    await driver.tab('Cluster IP Addresses');
    await driver.press('Add...');
    await driver.fillAddress('IP address:', '10.1.0.60');
    await page.keyboard.press('Tab');
    await check('nlb additional address');
    await driver.press('Add');
    await driver.tab('Port Rules');
    await driver.press('Cancel');
  },
);

export const loadBalancingTours: readonly ScreenTour[] = [balancing];
