import type { Locator } from 'playwright-core';
import { SERVICE_ACCOUNT_PASSWORD } from './prepare-nodes.ts';
import type { UiDriver } from './ui-driver.ts';
import {
  answerMessageBox,
  button,
  clickNext,
  completedObjective,
  fastForwardUntil,
  onlineResourceRow,
  openConsole,
  skipUntil,
  windowByTitle,
} from './ui-steps.ts';

/**
 * Warnings do not block the wizard. They occur because the second node is running while the first is
 * configured.
 */
const ANALYSIS_PASSED = /^(All checks passed|The analysis completed with warnings)/;

/** Starts the wizard's analysis, waits for it to pass and continues to the next page. */
async function passAnalysis(driver: UiDriver, wizard: Locator): Promise<void> {
  await clickNext(driver, wizard);
  await wizard.getByText(ANALYSIS_PASSED).waitFor();
  await clickNext(driver, wizard);
}

/** Enters the Cluster service account password and completes the wizard. */
async function enterPasswordAndFinish(driver: UiDriver, wizard: Locator): Promise<void> {
  await driver.fill(wizard.getByLabel('Password'), SERVICE_ACCOUNT_PASSWORD);
  await clickNext(driver, wizard);
  await clickNext(driver, wizard);
  await skipUntil(driver, wizard.getByText('Done. Click Next to continue.'));
  await clickNext(driver, wizard);
  await driver.press(button(wizard, 'Finish'));
}

/** Runs the New Server Cluster Wizard on NODE1. */
export async function buildCluster(driver: UiDriver): Promise<void> {
  const window = await openConsole(driver, 'NODE1', ['Administrative Tools', 'Cluster Administrator']);
  const open = window.getByRole('dialog', { name: 'Open Connection to Cluster' });
  await driver.choose(open.getByRole('button', { name: /Action/ }), 'Create new cluster');
  await driver.press(button(open, 'OK'));
  const wizard = window.getByRole('dialog', { name: 'New Server Cluster Wizard' });
  await clickNext(driver, wizard);
  await driver.fill(wizard.getByRole('textbox', { name: 'Cluster name' }), 'MAILCLUS');
  await clickNext(driver, wizard);
  await passAnalysis(driver, wizard);
  await driver.fillAddress(wizard, 'IP address', '10.1.0.30');
  await clickNext(driver, wizard);
  await driver.fill(wizard.getByRole('textbox', { name: 'User name' }), 'svc-cluster');
  await enterPasswordAndFinish(driver, wizard);
}

/** Adds NODE2 with the Add Nodes Wizard. */
export async function addSecondNode(driver: UiDriver): Promise<void> {
  const window = windowByTitle(driver, 'Cluster Administrator');
  const tree = window.getByRole('treegrid', { name: 'Cluster tree' });
  await tree.getByRole('row', { name: 'MAILCLUS' }).waitFor();
  await driver.command(window, tree, 'MAILCLUS', ['New', 'Node']);
  const wizard = window.getByRole('dialog', { name: 'Add Nodes Wizard' });
  await clickNext(driver, wizard);
  await driver.fill(wizard.getByRole('combobox', { name: 'Computer name' }), 'NODE2');
  await driver.press(button(wizard, 'Add'));
  await passAnalysis(driver, wizard);
  await enterPasswordAndFinish(driver, wizard);
}

/** Creates the Distributed Transaction Coordinator resource and brings it online. */
export async function createMsdtc(driver: UiDriver): Promise<void> {
  const window = windowByTitle(driver, 'Cluster Administrator');
  await newResource(driver, window, 'Cluster Group', {
    name: 'MSDTC',
    type: 'Distributed Transaction Coordinator',
    dependencies: ['Cluster Name', 'Disk Q:'],
    parameters: async () => {},
  });
  await driver.selectRow(window.getByRole('treegrid', { name: 'Cluster tree' }), 'Cluster Group');
  await driver.command(window, window.getByRole('grid'), 'MSDTC', ['Bring Online']);
  await fastForwardUntil(driver, onlineResourceRow(window, 'MSDTC'));
}

/** Installs the SMTP and NNTP components, which are missing on NODE2. */
async function addComponents(driver: UiDriver, node: string): Promise<void> {
  const wizard = await openConsole(
    driver,
    node,
    ['Control Panel', 'Add or Remove Programs'],
    'Add or Remove Programs',
  );
  await wizard.getByRole('heading', { name: 'Windows Components' }).waitFor();
  for (const name of ['SMTP Service', 'NNTP Service'])
    await driver.press(wizard.getByRole('checkbox', { name }));
  await clickNext(driver, wizard);
  await wizard.getByRole('heading', { name: 'Configuring Components' }).waitFor();
  await skipUntil(driver, wizard.getByText('You have successfully completed'));
  await driver.press(button(wizard, 'Finish'));
}

/** Runs Exchange Setup on each node in turn. */
export async function installExchange(driver: UiDriver): Promise<void> {
  for (const node of ['NODE1', 'NODE2']) {
    await driver.openScreen(node);
    if (node === 'NODE2') await addComponents(driver, node);
    const setup = await openConsole(driver, node, ['Exchange CD', 'Setup'], 'Exchange Server 2003 Setup');
    await clickNext(driver, setup);
    await driver.press(setup.getByRole('radio', { name: 'I agree', exact: true }));
    await clickNext(driver, setup);
    await clickNext(driver, setup);
    await clickNext(driver, setup);
    const messageBox = setup.getByRole('alertdialog');
    await messageBox.getByText('cluster-aware version').waitFor();
    await driver.press(button(messageBox, 'OK'));
    await clickNext(driver, setup);
    await setup.getByRole('heading', { name: 'Component Progress' }).waitFor();
    await skipUntil(driver, setup.getByText(`Exchange Server 2003 is installed on ${node}.`));
    await driver.press(button(setup, 'Finish'));
  }
}

/** Creates the Exchange Virtual Server: its group, IP address, network name, disk and System Attendant. */
export async function buildVirtualServer(driver: UiDriver): Promise<void> {
  await driver.openScreen('NODE1');
  const window = windowByTitle(driver, 'Cluster Administrator');
  const tree = window.getByRole('treegrid', { name: 'Cluster tree' });
  const list = window.getByRole('grid');
  await driver.command(window, tree, 'Groups', ['New', 'Group']);
  const wizard = window.getByRole('dialog', { name: 'New Group' });
  await driver.fill(wizard.getByRole('textbox', { name: 'Name' }), 'EVS1');
  await clickNext(driver, wizard);
  await driver.press(button(wizard, 'Finish'));
  await answerMessageBox(driver, window, 'OK');
  await newResource(driver, window, 'EVS1', {
    name: 'EVS1 IP Address',
    type: 'IP Address',
    dependencies: [],
    parameters: async (pages) => {
      await driver.fillAddress(pages, 'Address', '10.1.0.31');
      await driver.fillAddress(pages, 'Subnet mask', '255.255.0.0');
      await driver.choose(pages.getByRole('button', { name: /Network/ }), 'Public');
    },
  });
  await newResource(driver, window, 'EVS1', {
    name: 'EVS1 Network Name',
    type: 'Network Name',
    dependencies: ['EVS1 IP Address'],
    parameters: (pages) => driver.fill(pages.getByRole('textbox', { name: 'Name', exact: true }), 'EVS1'),
  });
  await driver.selectRow(tree, 'Resources');
  await driver.command(window, list, 'Disk S:', ['Change Group', 'EVS1']);
  await answerMessageBox(driver, window, 'Yes');
  await driver.command(window, tree, 'EVS1', ['Bring Online']);
  await fastForwardUntil(driver, onlineResourceRow(list, 'EVS1 Network Name'));
  await newResource(driver, window, 'EVS1', {
    name: 'EVS1 System Attendant',
    type: 'Microsoft Exchange System Attendant',
    dependencies: ['EVS1 Network Name', 'Disk S:'],
    parameters: async (pages) => {
      await clickNext(driver, pages);
      await clickNext(driver, pages);
      await driver.fill(pages.getByRole('textbox', { name: 'Data directory' }), 'S:\\Exchsrvr');
      await clickNext(driver, pages);
    },
  });
  await driver.command(window, tree, 'EVS1', ['Bring Online']);
  await fastForwardUntil(driver, completedObjective(driver, 'Create EVS1 and bring it online'));
}

interface ResourcePlan {
  readonly name: string;
  readonly type: string;
  readonly dependencies: readonly string[];
  /** Completes the pages after Dependencies without clicking Finish. */
  readonly parameters: (pages: Locator) => Promise<void>;
}

async function newResource(
  driver: UiDriver,
  window: Locator,
  group: string,
  plan: ResourcePlan,
): Promise<void> {
  const tree = window.getByRole('treegrid', { name: 'Cluster tree' });
  await driver.command(window, tree, group, ['New', 'Resource']);
  const wizard = window.getByRole('dialog', { name: 'New Resource' });
  await driver.fill(wizard.getByRole('textbox', { name: 'Name', exact: true }), plan.name);
  await driver.choose(wizard.getByRole('button', { name: /Resource type/ }), plan.type);
  await clickNext(driver, wizard);
  await clickNext(driver, wizard);
  if (plan.dependencies.length > 0) {
    await driver.moveOptions(wizard, 'Available resources', plan.dependencies);
  }
  if (plan.type !== 'Distributed Transaction Coordinator') await clickNext(driver, wizard);
  await plan.parameters(wizard);
  await driver.press(button(wizard, 'Finish'));
  await answerMessageBox(driver, window, 'OK');
}
