import { defaultPortRule } from '#domain/selectors';
import type { Session } from '#session';
import type { DesktopDriver } from '../desktop-driver.ts';
import { frontEndSession } from '../session-fixtures.ts';
import { submitInOrder } from '../wizard-sessions.ts';
import { desktopTour, type ScreenTour } from './tour.ts';

const open = async (driver: DesktopDriver) => {
  await driver.start('Administrative Tools', 'Network Load Balancing Manager');
  await driver.page.getByRole('grid', { name: 'Hosts' }).waitFor();
};

const oneHostSession = (): Session =>
  submitInOrder(frontEndSession(), [
    {
      type: 'createNlbCluster',
      name: 'mail.corp.example',
      address: '10.1.0.50',
      mask: '255.255.0.0',
      mode: 'unicast',
      rules: [defaultPortRule],
      node: 'WEB1',
      adapter: 'nic1',
      priority: 1,
      initialState: 'started',
    },
  ]);

/** Opens the host and cluster properties. */
const balancing = desktopTour(
  'Network Load Balancing Manager',
  oneHostSession,
  'WEB1',
  async (driver, check) => {
    const { page } = driver;
    await open(driver);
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
