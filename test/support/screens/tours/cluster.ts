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

/** Covers the File menu, a context menu with a submenu, and the resource list. */
const contextMenus = desktopTour(
  'Context menu and resource list',
  () => sessionNearEvent('fault.struck', -1000),
  'NODE2',
  async (driver, check) => {
    await openClusterAdministrator(driver);
    const tree = driver.page.getByRole('treegrid', { name: 'Cluster tree' });
    const treeRow = (name: string) => tree.getByRole('row', { name, exact: true }).first();
    await driver.pick('File');
    await driver.page.getByRole('menu').waitFor();
    await check('file menu');
    await driver.escape();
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
export const clusterTours: readonly ScreenTour[] = [attendant, sheets, configuration, contextMenus];
