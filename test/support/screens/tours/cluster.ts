import type { DesktopDriver } from '../desktop-driver.ts';
import { genericServiceSession, sessionBeforeCommand, sessionNearEvent } from '../session-fixtures.ts';
import { desktopTour, type ScreenTour } from './tour.ts';

const TOOLS = 'Administrative Tools';
const CLUADMIN = 'Cluster Administrator';

/** Opens Cluster Administrator and connects to the local server's cluster. */
export async function openClusterAdministrator(driver: DesktopDriver): Promise<void> {
  await driver.start(TOOLS, CLUADMIN);
  await driver.press('OK');
  await driver.row('Groups').waitFor();
}

/** Starts the configuration analysis and waits for it to finish. */
async function runAnalysis(driver: DesktopDriver): Promise<void> {
  await driver.next('Analyzing Configuration');
  const { page } = driver;
  await page
    .getByText('All checks passed')
    .or(page.getByText('The analysis completed with warnings'))
    .waitFor();
}

/** New Server Cluster, from Open Connection to the finished cluster. */
const creating = desktopTour(
  'New Server Cluster',
  () => sessionBeforeCommand(({ type }) => type === 'createCluster'),
  'NODE1',
  async (driver, check) => {
    await driver.start(TOOLS, CLUADMIN);
    await driver.page.getByRole('dialog', { name: 'Open Connection' }).waitFor();
    await check('open connection');
    await driver.choose('Action', 'Open connection to cluster');
    await driver.press('OK');
    await driver.page.getByRole('alertdialog').waitFor();
    await check('open connection, failed');
    await driver.press('OK');
    await driver.press('Cancel');
    await check('cluster administrator, not connected');
    await driver.press('Open Connection...');
    await driver.press('OK');
    await check('new cluster welcome');
    await driver.next('Cluster Name and Domain');
    await check('new cluster name, empty');
    await driver.fill('Cluster name', 'MAILCLUS');
    await driver.next('Select Computer');
    await check('new cluster computer');
    await driver.press('Advanced...');
    await check('new cluster advanced');
    await driver.press('Cancel');
    await runAnalysis(driver);
    await check('new cluster analyzing');
    await driver.press('View Log...');
    await check('analysis log');
    await driver.press('Close');
    await driver.page.getByRole('treegrid', { name: 'Tasks' }).getByRole('row').nth(1).click();
    await driver.press('Details...');
    await check('analysis details');
    await driver.press('Close');
    await driver.next('IP Address');
    await check('new cluster address');
    await driver.fillAddress('IP address', '10.1.0.30');
    await driver.next('Cluster Service Account');
    await driver.fill('User name', 'svc-cluster');
    await driver.fill('Password', 'Heart-8eat');
    await check('new cluster account');
    await driver.next('Proposed Cluster Configuration');
    await check('new cluster proposed');
    await driver.press('Quorum...');
    await driver.choose('Quorum resource', 'Majority Node Set');
    await check('new cluster quorum');
    await driver.press('Cancel');
    await driver.next('Creating the Cluster');
    await driver.fastForward();
    await driver.page.getByText('Done. Click Next to continue.').waitFor();
    await check('new cluster created');
    await driver.next(/Completing/);
    await check('new cluster completing');
  },
);

/** Covers the pages that the Add Nodes Wizard does not share with the New Server Cluster Wizard. */
const adding = desktopTour(
  'Add Nodes',
  () => sessionBeforeCommand(({ type }) => type === 'addNode'),
  'NODE1',
  async (driver, check) => {
    await openClusterAdministrator(driver);
    await driver.pick('File');
    await driver.page.getByRole('menu').waitFor();
    await check('file menu');
    await driver.pick('New', 'Node');
    await driver.next('Select Computers');
    await driver.fill('Computer name', 'NODE2');
    await driver.press('Add');
    await check('add nodes computers');
    await runAnalysis(driver);
    await driver.next('Cluster Service Account');
    await driver.fill('Password', 'Heart-8eat');
    await check('add nodes account');
  },
);

/** Covers New Group and New Resource, including the type-specific parameter pages. */
const resources = desktopTour(
  'New Group, New Resource',
  () =>
    sessionBeforeCommand(
      (command) => command.type === 'createResource' && command.resource === 'EVS1 Network Name',
    ),
  'NODE1',
  async (driver, check) => {
    await openClusterAdministrator(driver);
    await driver.pick('File', 'New', 'Group');
    await check('new group');
    await driver.fill('Name', 'EVS2');
    await driver.next('Preferred Owners');
    await check('new group owners');
    await driver.press('Finish');
    await driver.page.getByRole('alertdialog').waitFor();
    await driver.press('OK');
    const begin = async (type: string, name: string) => {
      await driver.page.getByRole('row', { name: 'EVS1' }).first().click();
      await driver.pick('File', 'New', 'Resource');
      await driver.fill('Name', name);
      await driver.choose('Resource type', type);
    };
    await begin('IP Address', 'Second Address');
    await check('new resource');
    await driver.next('Possible Owners');
    await check('new resource owners');
    await driver.next('Dependencies');
    await driver.next('TCP/IP Address Parameters');
    await check('new resource tcpip');
    await driver.press('Cancel');
    await begin('Network Name', 'Second Name');
    await driver.next('Possible Owners');
    await driver.next('Dependencies');
    await driver.page.getByRole('option', { name: 'EVS1 IP Address' }).first().click();
    await driver.press('Add ->');
    await driver.next('Network Name Parameters');
    await check('new resource network name');
    await driver.press('Cancel');
    await begin('Physical Disk', 'Second Disk');
    await driver.next('Possible Owners');
    await driver.next('Dependencies');
    await driver.next('Disk Parameters');
    await check('new resource disk');
    await driver.press('Cancel');
    await begin('Generic Service', 'Archive');
    await driver.next('Possible Owners');
    await driver.next('Dependencies');
    await driver.next('Generic Service Parameters');
    await driver.fill('Service name', 'Archive');
    await check('new resource generic service');
    await driver.next('Registry Replication');
    await driver.press('Add...');
    await driver.fill('Root registry key', 'Software\\Archive');
    await driver.press('OK');
    await check('new resource registry replication, rejected');
    await driver.press('Cancel');
    await begin('File Share', 'Public');
    await driver.next('Possible Owners');
    await driver.next('Dependencies');
    await driver.next('File Share Parameters');
    await driver.page.getByText('Allow this number of users').click();
    await driver.fill('Users', '20');
    for (const label of ['Share name', 'Path', 'Comment', 'Share name']) await driver.fill(label, 'Public');
    await check('new resource file share, rejected');
    await driver.press('Cancel');
    await driver.openContextMenu(driver.row('EVS1 IP Address'));
    await driver.pick('Delete');
    await driver.page.getByRole('alertdialog').waitFor();
    await check('confirmation, delete');
    await driver.press('No');
  },
);

/** Covers the pages for the System Attendant resource, which creates the virtual server. */
const attendant = desktopTour(
  'System Attendant',
  () =>
    sessionBeforeCommand(
      (command) => command.type === 'createResource' && command.resource === 'EVS1 System Attendant',
    ),
  'NODE1',
  async (driver, check) => {
    await openClusterAdministrator(driver);
    await driver.page.getByRole('row', { name: 'EVS1' }).first().click();
    await driver.row('EVS1 IP Address').waitFor();
    await check('cluster administrator, group');
    await driver.pick('File', 'New', 'Resource');
    await driver.fill('Name', 'EVS1 System Attendant');
    await driver.choose('Resource type', 'Microsoft Exchange System Attendant');
    await driver.next('Possible Owners');
    await driver.next('Dependencies');
    for (const name of ['EVS1 Network Name', 'Disk S:']) {
      await driver.page.getByRole('option', { name }).first().click();
      await driver.press('Add ->');
    }
    await check('new resource dependencies, selected');
    for (const page of ['Exchange Administrative Group', 'Exchange Routing Group', 'Data Directory']) {
      await driver.next(page);
      await check(`new resource ${page}`);
    }
    await driver.fill('Data directory', 'S:\\Exchsrvr');
    await driver.next('Summary');
    await check('new resource summary');
  },
);

const SHEETS: readonly (readonly [path: readonly string[], object: string, tabs: readonly string[]])[] = [
  [['MAILCLUS'], '', ['General', 'Quorum', 'Network Priority', 'Security']],
  [['Groups'], 'EVS1', ['General', 'Failover', 'Failback']],
  [['EVS1'], 'EVS1 IP Address', ['General', 'Dependencies', 'Advanced', 'Parameters']],
  [['EVS1'], 'EVS1 Network Name', ['Parameters']],
  [['EVS1'], 'Disk S:', ['Parameters']],
  [['EVS1'], 'EVS1 System Attendant', ['Parameters']],
];

/** Covers the tabs of the cluster, group and resource property sheets. */
const sheets = desktopTour(
  'Property sheets',
  () => sessionNearEvent('fault.struck', -1000),
  'NODE2',
  async (driver, check) => {
    await openClusterAdministrator(driver);
    await driver.pick('File', 'Open Connection...');
    await driver.press('Browse...');
    await check('browse for clusters');
    await driver.press('Cancel');
    await driver.press('Cancel');
    const tree = driver.page.getByRole('treegrid', { name: 'Cluster tree' });
    const list = driver.page.getByRole('dialog', { name: /^Cluster Administrator/ }).getByRole('grid');
    for (const [path, object, tabs] of SHEETS) {
      for (const name of path) await tree.getByRole('row', { name, exact: true }).first().click();
      if (object !== '') await list.getByRole('row', { name: object }).first().click();
      await driver.pick('File', 'Properties');
      for (const tab of tabs) {
        await driver.tab(tab);
        await check(`sheet ${object || path[0]} ${tab}`);
      }
      await driver.press('Cancel');
    }
  },
);

/** Covers registry replication and the property sheets under Cluster Configuration. */
const configuration = desktopTour(
  'Cluster Configuration property sheets',
  genericServiceSession,
  'NODE2',
  async (driver, check) => {
    await openClusterAdministrator(driver);
    const tree = driver.page.getByRole('treegrid', { name: 'Cluster tree' });
    const list = driver.page.getByRole('dialog', { name: /^Cluster Administrator/ }).getByRole('grid');
    await tree.getByRole('row', { name: /^EVS1/ }).first().click();
    await driver.row('Mail Archive').click();
    await driver.pick('File', 'Properties');
    await driver.page.getByRole('tab', { name: 'Registry Replication' }).click();
    await check('sheet Registry Replication');
    await driver.press('Add...');
    await driver.page.getByRole('dialog', { name: 'Registry Key' }).waitFor();
    await check('root registry key');
    await driver.press('Cancel');
    await driver.press('Cancel');
    await tree.getByRole('row', { name: 'Cluster Configuration', exact: true }).first().click();
    for (const [folder, object] of [
      ['Resource Types', 'Generic Application'],
      ['Networks', 'Private'],
    ] as const) {
      await driver.page.keyboard.press('ArrowRight');
      await tree.getByRole('row', { name: folder, exact: true }).first().click();
      await list.getByRole('row', { name: object }).first().click();
      await driver.pick('File', 'Properties');
      await driver.page.getByRole('dialog', { name: `${object} Properties` }).waitFor();
      await check(`sheet ${object}`);
      await driver.press('Cancel');
    }
  },
);

/** Covers a context menu with a submenu, and the resource list. */
const contextMenus = desktopTour(
  'Context menu and resource list',
  () => sessionNearEvent('fault.struck', -1000),
  'NODE2',
  async (driver, check) => {
    await openClusterAdministrator(driver);
    const tree = driver.page.getByRole('treegrid', { name: 'Cluster tree' });
    const treeRow = (name: string) => tree.getByRole('row', { name, exact: true }).first();
    await driver.openContextMenu(treeRow('EVS1'));
    await driver.page.getByRole('menuitem', { name: 'Move Group' }).click();
    await check('group menu');
    await driver.escape();
    await driver.escape();
    await treeRow('Resources').click();
    await check('cluster administrator, resources');
  },
);

/** Tours of Cluster Administrator. */
export const clusterTours: readonly ScreenTour[] = [
  creating,
  adding,
  resources,
  attendant,
  sheets,
  configuration,
  contextMenus,
];
