import type { Locator } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import { runAtPrompt } from '../support/play/prompt.ts';
import type { UiDriver } from '../support/play/ui-driver.ts';
import {
  answerMessageBox,
  button,
  fastForwardUntil,
  onlineResourceRow,
  skipUntil,
  windowByTitle,
} from '../support/play/ui-steps.ts';
import {
  cancelWizard,
  checkScreen,
  expectValueRejected,
  expectWizardBlocked,
  field,
  goBack,
  goToNextPage,
} from '../support/play/wizards.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { singleNodeSession } from '../support/screens/session-fixtures.ts';
import { listSubmittedCommands, mountServerScreen } from '../support/server-screen/mount.ts';

const PASSWORD = 'Heart-8eat';

describe('the cluster lifecycle', () => {
  it('renames, readdresses, removes, creates and extends a cluster through dialogs and wizards', async () => {
    const session = singleNodeSession();
    const page = await mountServerScreen(session, 'NODE1');
    const desk = new DesktopDriver(page);
    await desk.start('Administrative Tools', 'Cluster Administrator');
    await desk.press('OK');
    const driver = createPointerDriver(page);
    await rename(driver);
    await changeAddress(driver);
    await removeCluster(driver);
    await createCluster(driver);
    await addNodes(driver);
    const submitted = await listSubmittedCommands(page);
    expect(submitted).toMatchObject(expectedCommands);
    expect(submitted).toHaveLength(expectedCommands.length);
    expect(pageProblems(page)).toEqual([]);
  });
});

/** Canceled dialogs must not add any commands. */
const expectedCommands = [
  { type: 'renameCluster', name: 'POST' },
  { type: 'setResourceProperties', resource: 'Cluster IP Address', parameters: { address: '10.1.0.99' } },
  { type: 'offlineResource', resource: 'Cluster IP Address' },
  { type: 'onlineGroup', group: 'Cluster Group' },
  { type: 'evictNode', node: 'NODE1' },
  {
    type: 'createCluster',
    node: 'NODE1',
    cluster: 'NEWCLUS',
    domain: 'corp.example',
    address: '10.1.0.30',
    account: 'svc-cluster',
    password: PASSWORD,
    quorumDisk: 'Majority Node Set',
  },
  { type: 'addNode', node: 'NODE2', password: PASSWORD },
  { type: 'shutDownComputer', node: 'NODE4' },
  { type: 'addNode', node: 'NODE3', password: PASSWORD },
  // This command is rejected because NODE4 is off by then.
  { type: 'addNode', node: 'NODE4', password: PASSWORD },
];

const panesOf = (window: Locator) => ({
  tree: window.getByRole('treegrid', { name: 'Cluster tree' }),
  list: window.getByRole('grid'),
});

/** Renames the cluster. The old name stays on the network until Cluster Name is restarted. */
async function rename(driver: UiDriver): Promise<void> {
  const before = windowByTitle(driver, 'Cluster Administrator - [MAILCLUS]');
  const { tree } = panesOf(before);
  const dialog = before.getByRole('dialog', { name: 'Rename MAILCLUS' });
  const open = () => driver.command(before, tree, 'MAILCLUS', ['Rename']);
  await open();
  const name = dialog.getByRole('textbox', { name: 'New name' });
  for (const [text, why] of [
    ['NODE1', 'The cluster name is already in use on the network.'],
    ['A NAME', 'The name contains invalid characters.'],
    ['MORE-THAN-FIFTEEN', 'The name is too long.'],
  ] as const) {
    await driver.fill(name, text);
    await dialog.getByText(why).first().waitFor();
    expect(await button(dialog, 'OK').isDisabled()).toBe(true);
  }
  await cancelWizard(driver, dialog);
  await open();
  await driver.fill(name, 'POST');
  await driver.press(button(dialog, 'OK'));
  const after = windowByTitle(driver, 'Cluster Administrator - [POST]');
  await after.getByRole('alertdialog').getByText('continue to use the network name MAILCLUS').waitFor();
  await answerMessageBox(driver, after, 'OK');
}

/**
 * Changes the cluster IP address, which applies when its resource restarts. Also checks that the menu bar
 * acts on the active pane.
 */
async function changeAddress(driver: UiDriver): Promise<void> {
  const window = windowByTitle(driver, 'Cluster Administrator - [POST]');
  const { tree, list } = panesOf(window);
  const sheet = window.getByRole('dialog', { name: 'Cluster IP Address Properties' });
  await driver.selectRow(tree, 'Cluster Group');
  await driver.selectRow(list, 'Cluster IP Address');
  await driver.selectRow(tree, 'Cluster Group');
  await driver.menu(window.getByRole('menuitem', { name: 'File' }), ['Properties']);
  const group = window.getByRole('dialog', { name: 'Cluster Group Properties' });
  const heights: (number | undefined)[] = [];
  for (const tab of ['General', 'Failover', 'Failback']) {
    await driver.press(group.getByRole('tab', { name: tab }));
    heights.push((await group.boundingBox())?.height);
  }
  expect(new Set(heights).size).toBe(1);
  await cancelWizard(driver, group);
  await driver.command(window, list, 'Cluster IP Address', ['Properties']);
  await driver.press(sheet.getByRole('tab', { name: 'Parameters' }));
  await driver.fillAddress(sheet, 'Address', '10.1.0.99');
  await driver.press(button(sheet, 'OK'));
  await window.getByRole('alertdialog').getByText('The properties were stored (warning 5024).').waitFor();
  await answerMessageBox(driver, window, 'OK');
  await sheet.waitFor({ state: 'hidden' });
  await driver.command(window, list, 'Cluster IP Address', ['Take Offline']);
  await answerMessageBox(driver, window, 'Yes');
  await fastForwardUntil(driver, rowWithState(list, 'Cluster IP Address', 'Offline'));
  await driver.command(window, tree, 'Cluster Group', ['Bring Online']);
  await fastForwardUntil(driver, onlineResourceRow(list, 'Cluster Name'));
}

const rowWithState = (list: Locator, name: string, state: string) =>
  list.getByRole('row', { name }).filter({ has: list.page().getByText(state, { exact: true }) });

/** Evicts the last node and checks both warnings (N-32, N-33). */
async function removeCluster(driver: UiDriver): Promise<void> {
  const window = windowByTitle(driver, 'Cluster Administrator - [POST]');
  const { tree } = panesOf(window);
  const evict = () => driver.command(window, tree, 'NODE1', ['Evict Node']);
  await evict();
  const box = window.getByRole('alertdialog');
  await box.getByText('NODE1 is the last node. Evicting it removes cluster POST').waitFor();
  await box.getByText('Exchange is still installed on NODE1').waitFor();
  await answerMessageBox(driver, window, 'No');
  await evict();
  await answerMessageBox(driver, window, 'Yes');
  const unconnected = windowByTitle(driver, 'Cluster Administrator');
  await unconnected.getByRole('alertdialog').getByText('The connection to the cluster was lost.').waitFor();
  await answerMessageBox(driver, unconnected, 'Yes');
}

async function createCluster(driver: UiDriver): Promise<void> {
  const window = windowByTitle(driver, 'Cluster Administrator');
  const open = window.getByRole('dialog', { name: 'Open Connection to Cluster' });
  const wizard = window.getByRole('dialog', { name: 'New Server Cluster Wizard' });
  await checkOpenConnection(driver, window, open);
  await driver.press(button(open, 'OK'));
  await checkScreen(driver, 'new cluster welcome');
  await goToNextPage(driver, wizard, 'Cluster Name and Domain');
  await checkScreen(driver, 'new cluster name, empty');
  await cancelWizard(driver, wizard);
  await driver.press(button(window, 'Open Connection...'));
  await driver.press(button(open, 'OK'));
  await goToNextPage(driver, wizard, 'Cluster Name and Domain');
  const name = field(wizard, 'Cluster name');
  await expectValueRejected(
    driver,
    wizard,
    name,
    'NODE2',
    'The cluster name is already in use on the network.',
  );
  await driver.fill(name, 'NEWCLUS');
  const domain = wizard.getByRole('combobox', { name: 'Domain' });
  await expectValueRejected(
    driver,
    wizard,
    domain,
    'elsewhere.example',
    'The specified domain was not found.',
  );
  await driver.fill(domain, 'corp.example');
  await goToNextPage(driver, wizard, 'Select Computer');
  const computer = wizard.getByRole('combobox', { name: 'Computer name' });
  expect(await computer.inputValue()).toBe('NODE1');
  await checkScreen(driver, 'new cluster computer');
  await checkDialog(driver, 'Advanced...', 'new cluster advanced', 'Cancel');
  await expectValueRejected(driver, wizard, computer, 'NODE9', 'No computer named NODE9 was found.');
  await driver.fill(computer, 'NODE1');
  await goToNextPage(driver, wizard, 'Analyzing Configuration');
  await wizard.getByText(ANALYSIS_DONE).waitFor();
  await checkAnalysis(driver, wizard);
  await goToNextPage(driver, wizard, 'IP Address');
  await checkScreen(driver, 'new cluster address');
  await driver.fillAddress(wizard, 'IP address', '10.1.0.10');
  await expectWizardBlocked(wizard, 'The IP address is already in use.');
  await driver.fillAddress(wizard, 'IP address', '10.1.0.30');
  await goToNextPage(driver, wizard, 'Cluster Service Account');
  await expectValueRejected(
    driver,
    wizard,
    field(wizard, 'User name'),
    'nobody',
    /The account was not found/,
  );
  await driver.fill(field(wizard, 'User name'), 'svc-cluster');
  await enterServicePassword(driver, wizard, 'new cluster account');
  await goBack(driver, wizard, 5);
  expect(await name.inputValue()).toBe('NEWCLUS');
  for (const page of ['Select Computer', 'Analyzing Configuration']) await goToNextPage(driver, wizard, page);
  await wizard.getByText(ANALYSIS_DONE).waitFor();
  for (const page of ['IP Address', 'Cluster Service Account', 'Proposed Cluster Configuration'])
    await goToNextPage(driver, wizard, page);
  await chooseQuorum(driver, wizard);
  await runToCompletion(driver, wizard, 'Creating the Cluster');
  await windowByTitle(driver, 'Cluster Administrator - [NEWCLUS]').waitFor();
}

/** Fails to connect because no cluster exists, and opens the dialog again. */
async function checkOpenConnection(driver: UiDriver, window: Locator, dialog: Locator): Promise<void> {
  await dialog.waitFor();
  await checkScreen(driver, 'open connection');
  await driver.choose(dialog.getByRole('button', { name: /Action/ }), 'Open connection to cluster');
  await driver.press(button(dialog, 'OK'));
  await dialog.getByRole('alertdialog').waitFor();
  await checkScreen(driver, 'open connection, failed');
  await answerMessageBox(driver, dialog, 'OK');
  await cancelWizard(driver, dialog);
  await checkScreen(driver, 'cluster administrator, not connected');
  await driver.press(button(window, 'Open Connection...'));
}

/** Opens a dialog with one button, checks it, and closes it with another. */
async function checkDialog(driver: UiDriver, open: string, screen: string, close: string): Promise<void> {
  await driver.press(button(driver.page, open));
  await checkScreen(driver, screen);
  await driver.press(button(driver.page, close).last());
}

async function checkAnalysis(driver: UiDriver, wizard: Locator): Promise<void> {
  await checkScreen(driver, 'new cluster analyzing');
  await checkDialog(driver, 'View Log...', 'analysis log', 'Close');
  await wizard.getByRole('treegrid', { name: 'Tasks' }).getByRole('row').nth(1).click();
  await checkDialog(driver, 'Details...', 'analysis details', 'Close');
}

const ANALYSIS_DONE = /^(All checks passed|The analysis completed with warnings)/;

/** Completes the service account password page, which both wizards have. */
async function enterServicePassword(driver: UiDriver, wizard: Locator, screen: string): Promise<void> {
  const password = wizard.getByLabel('Password', { exact: true });
  await expectValueRejected(driver, wizard, password, '', /Enter the password for svc-cluster/);
  await driver.fill(password, PASSWORD);
  await checkScreen(driver, screen);
  await goToNextPage(driver, wizard, 'Proposed Cluster Configuration');
}

async function chooseQuorum(driver: UiDriver, wizard: Locator): Promise<void> {
  await checkScreen(driver, 'new cluster proposed');
  await driver.press(button(wizard, 'Quorum...'));
  const dialog = wizard.getByRole('dialog', { name: 'Cluster Configuration Quorum' });
  await driver.choose(dialog.getByRole('button', { name: /Quorum resource/ }), 'Majority Node Set');
  await checkScreen(driver, 'new cluster quorum');
  await driver.press(button(dialog, 'OK'));
  await dialog.waitFor({ state: 'hidden' });
}

/** Skips ahead until the wizard finishes its work, then closes it. */
async function runToCompletion(driver: UiDriver, wizard: Locator, heading: string): Promise<void> {
  await goToNextPage(driver, wizard, heading);
  expect(await button(wizard, 'Cancel').isDisabled()).toBe(true);
  await skipUntil(driver, wizard.getByText('Done. Click Next to continue.'));
  await checkScreen(driver, 'new cluster created');
  await goToNextPage(driver, wizard, /Completing/);
  await checkScreen(driver, 'new cluster completing');
  await driver.press(button(wizard, 'Finish'));
  await wizard.waitFor({ state: 'hidden' });
}

/** Adds three nodes in sequence. The last is shut down before its turn, and the other two still join. */
async function addNodes(driver: UiDriver): Promise<void> {
  const window = windowByTitle(driver, 'Cluster Administrator - [NEWCLUS]');
  const { tree } = panesOf(window);
  const wizard = window.getByRole('dialog', { name: 'Add Nodes Wizard' });
  const computer = wizard.getByRole('combobox', { name: 'Computer name' });
  const open = async () => {
    await driver.menu(window.getByRole('menuitem', { name: 'File' }), ['New', 'Node']);
    await goToNextPage(driver, wizard, 'Select Computers');
  };
  await open();
  await expectValueRejected(driver, wizard, computer, 'NODE1', 'The computer is already a cluster node.');
  expect(await button(wizard, 'Add').isDisabled()).toBe(true);
  expect(await button(wizard, 'Next >').isDisabled()).toBe(true);
  await cancelWizard(driver, wizard);
  await open();
  const listed = wizard.getByRole('listbox', { name: 'Selected computers' });
  for (const name of ['NODE4', 'NODE2', 'NODE3']) {
    await driver.fill(computer, name);
    await driver.press(button(wizard, 'Add'));
    await listed.getByRole('option', { name }).waitFor();
  }
  await driver.fill(computer, 'NODE2');
  await wizard.getByText('This name is already in use.').first().waitFor();
  await driver.fill(computer, '');
  await driver.selectRow(listed, 'NODE4');
  await driver.press(button(wizard, 'Remove'));
  await checkScreen(driver, 'add nodes computers');
  await goToNextPage(driver, wizard, 'Analyzing Configuration');
  await wizard.getByText(ANALYSIS_DONE).waitFor();
  await goToNextPage(driver, wizard, 'Cluster Service Account');
  await enterServicePassword(driver, wizard, 'add nodes account');
  await goBack(driver, wizard, 3);
  expect(await listed.getByRole('option').allInnerTexts()).toEqual(['NODE2', 'NODE3']);
  await driver.fill(computer, 'NODE4');
  await driver.press(button(wizard, 'Add'));
  await goToNextPage(driver, wizard, 'Analyzing Configuration');
  await wizard.getByText(ANALYSIS_DONE).waitFor();
  for (const page of ['Cluster Service Account', 'Proposed Cluster Configuration'])
    await goToNextPage(driver, wizard, page);
  await goToNextPage(driver, wizard, 'Adding Nodes to the Cluster');
  await runAtPrompt(driver, 'NODE1', [['shutdown -s -t 0 -m \\\\NODE4', /NODE4/]]);
  await skipUntil(driver, wizard.getByText('Done. Click Next to continue.'));
  await wizard.getByText('Windows is not running on NODE4.').first().waitFor();
  await goToNextPage(driver, wizard, /Completing/);
  await wizard.getByText('One or more computers could not be added.').waitFor();
  await driver.press(button(wizard, 'Finish'));
  await tree.getByRole('row', { name: 'NODE3' }).first().waitFor();
  expect(await tree.getByRole('row', { name: 'NODE4' }).count()).toBe(0);
}
