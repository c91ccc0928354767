import type { Locator } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import { rowWithText, type UiDriver } from '../support/play/ui-driver.ts';
import { answerMessageBox, button, clickNext, windowByTitle } from '../support/play/ui-steps.ts';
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
import { sessionWithoutDataDisk } from '../support/screens/wizard-sessions.ts';
import { listSubmittedCommands, mountServerScreen } from '../support/server-screen/mount.ts';

/** An open Cluster Administrator window and the driver that operates it. */
interface AdminWindow {
  readonly driver: UiDriver;
  readonly window: Locator;
  readonly tree: Locator;
  readonly list: Locator;
}

describe('wizards and dialogs for groups and resources', () => {
  it('validate and retain input, change nothing when canceled and submit the expected commands', async () => {
    const session = sessionWithoutDataDisk();
    const page = await mountServerScreen(session, 'NODE1');
    await new DesktopDriver(page).start('Administrative Tools', 'Cluster Administrator');
    const driver = createPointerDriver(page);
    const first = windowByTitle(driver, 'Cluster Administrator');
    await openConnection(driver, first);
    const window = windowByTitle(driver, 'Cluster Administrator - [MAILCLUS]');
    const tree = window.getByRole('treegrid', { name: 'Cluster tree' });
    const admin: AdminWindow = { driver, window, tree, list: window.getByRole('grid') };
    await newGroup(admin);
    await ipAddress(admin);
    await networkName(admin);
    await builtInTypes(admin);
    await physicalDisk(admin);
    await groupsOfResources(admin);
    await driver.press(window.getByRole('button', { name: /^Close Cluster Administrator/ }));
    await window.waitFor({ state: 'hidden' });
    const submitted = await listSubmittedCommands(page);
    expect(submitted).toMatchObject(expectedCommands);
    expect(submitted).toHaveLength(expectedCommands.length);
    expect(pageProblems(page)).toEqual([]);
  });
});

/** Canceled dialogs must not add any commands. */
const expectedCommands = [
  { type: 'createGroup', group: 'Shares', description: 'File shares', preferredOwners: ['NODE2', 'NODE1'] },
  { type: 'createResource', resource: 'Shares IP', parameters: { address: '10.1.0.40' } },
  { type: 'createResource', resource: 'Shares Name', parameters: { networkName: 'SHARES' } },
  {
    type: 'createResource',
    resource: 'Archive',
    resourceType: 'Generic Service',
    possibleOwners: ['NODE2'],
    parameters: { serviceName: 'Archive', startupParameters: '', useNetworkName: true },
  },
  {
    type: 'createResource',
    resource: 'Public',
    resourceType: 'File Share',
    parameters: { shareName: 'Public', sharePath: 'C:\\Public', remark: '', maxUsers: null },
  },
  { type: 'createResource', resource: 'Disk S:', parameters: { disk: 'S' } },
  {
    type: 'setResourceProperties',
    resource: 'Public',
    parameters: { shareName: 'Public', sharePath: 'S:\\Public', remark: 'For all', maxUsers: 1 },
  },
  { type: 'deleteResource', resource: 'Archive' },
  { type: 'moveGroup', group: 'Shares', to: 'NODE1' },
  { type: 'changeResourceGroup', resource: 'Public', group: 'EVS1' },
];

async function openConnection(driver: UiDriver, window: Locator): Promise<void> {
  const dialog = window.getByRole('dialog', { name: 'Open Connection to Cluster' });
  const name = dialog.getByRole('combobox', { name: 'Cluster or server name' });
  await driver.fill(name, '');
  expect(await button(dialog, 'OK').isDisabled()).toBe(true);
  await driver.fill(name, 'NOWHERE');
  await driver.press(button(dialog, 'OK'));
  const box = dialog.getByRole('alertdialog');
  await box.getByText('No cluster or computer with that name was found.').waitFor();
  await driver.press(button(box, 'OK'));
  expect(await name.inputValue()).toBe('NOWHERE');
  await cancelWizard(driver, dialog);
  await window.getByText('You are not connected to a cluster.').first().waitFor();
  await driver.press(button(window, 'Open Connection...'));
  await driver.fill(dialog.getByRole('combobox', { name: 'Cluster or server name' }), 'mailclus');
  await driver.press(button(dialog, 'OK'));
}

async function newGroup({ driver, window, tree }: AdminWindow): Promise<void> {
  const wizard = window.getByRole('dialog', { name: 'New Group' });
  await driver.command(window, tree, 'Groups', ['New', 'Group']);
  const name = field(wizard, 'Name');
  expect(await button(wizard, 'Next >').isDisabled()).toBe(true);
  await checkScreen(driver, 'new group');
  await expectValueRejected(driver, wizard, name, 'evs1', 'This name is already in use.');
  await driver.fill(name, 'Shares');
  await goToNextPage(driver, wizard, 'Preferred Owners');
  await checkScreen(driver, 'new group owners');
  await cancelWizard(driver, wizard);
  await driver.menu(window.getByRole('menuitem', { name: 'File' }), ['New', 'Group']);
  expect(await name.inputValue()).toBe('');
  await driver.fill(name, 'Shares');
  await driver.fill(field(wizard, 'Description'), 'File shares');
  await goToNextPage(driver, wizard, 'Preferred Owners');
  for (const node of ['NODE2', 'NODE1']) await driver.moveOptions(wizard, 'Available nodes', [node]);
  await goBack(driver, wizard, 1);
  expect(await field(wizard, 'Description').inputValue()).toBe('File shares');
  await goToNextPage(driver, wizard, 'Preferred Owners');
  await finish({ driver, window }, wizard);
  await tree.getByRole('row', { name: 'Shares' }).first().waitFor();
}

/** Clicks Finish and dismisses the confirmation. */
async function finish(
  { driver, window }: Pick<AdminWindow, 'driver' | 'window'>,
  wizard: Locator,
): Promise<void> {
  await driver.press(button(wizard, 'Finish'));
  await answerMessageBox(driver, window, 'OK');
  await wizard.waitFor({ state: 'hidden' });
}

const newResource = ({ window }: AdminWindow) => window.getByRole('dialog', { name: 'New Resource' });

/** Opens the wizard on a group and fills in its first page. */
async function begin(admin: AdminWindow, group: string, type: string, name: string): Promise<Locator> {
  const { driver, window, tree } = admin;
  await driver.command(window, tree, group, ['New', 'Resource']);
  const wizard = newResource(admin);
  await driver.fill(field(wizard, 'Name'), name);
  await driver.choose(wizard.getByRole('button', { name: /Resource type/ }), type);
  return wizard;
}

async function toDependencies(
  driver: UiDriver,
  wizard: Locator,
  chosen: readonly string[] = [],
): Promise<void> {
  await goToNextPage(driver, wizard, 'Possible Owners');
  await goToNextPage(driver, wizard, 'Dependencies');
  if (chosen.length > 0) await driver.moveOptions(wizard, 'Available resources', chosen);
}

async function ipAddress(admin: AdminWindow): Promise<void> {
  const { driver } = admin;
  const wizard = await begin(admin, 'Shares', 'IP Address', 'cluster name');
  await expectWizardBlocked(wizard, 'This name is already in use.');
  await driver.fill(field(wizard, 'Name'), 'Shares IP');
  await checkScreen(driver, 'new resource');
  await goToNextPage(driver, wizard, 'Possible Owners');
  await checkScreen(driver, 'new resource owners');
  await goToNextPage(driver, wizard, 'Dependencies');
  await goToNextPage(driver, wizard, 'TCP/IP Address Parameters');
  await checkScreen(driver, 'new resource tcpip');
  expect(await button(wizard, 'Finish').isDisabled()).toBe(true);
  await driver.fillAddress(wizard, 'Address', '10.1.0.40');
  await driver.fillAddress(wizard, 'Subnet mask', '255.0.255.0');
  await expectWizardBlocked(wizard, 'The subnet mask is not valid.');
  await driver.fillAddress(wizard, 'Subnet mask', '255.255.0.0');
  await goBack(driver, wizard, 3);
  expect(await field(wizard, 'Name').inputValue()).toBe('Shares IP');
  for (let page = 0; page < 3; page += 1) await clickNext(driver, wizard);
  await finish(admin, wizard);
}

async function networkName(admin: AdminWindow): Promise<void> {
  const { driver } = admin;
  const wizard = await begin(admin, 'Shares', 'Network Name', 'Shares Name');
  await toDependencies(driver, wizard);
  await expectWizardBlocked(wizard, 'This resource must depend on a resource of the type IP Address.');
  await driver.moveOptions(wizard, 'Available resources', ['Shares IP']);
  await goToNextPage(driver, wizard, 'Network Name Parameters');
  await checkScreen(driver, 'new resource network name');
  const name = field(wizard, 'Name');
  await expectValueRejected(driver, wizard, name, 'evs1', 'This name is already in use.');
  await driver.fill(name, 'SHARES');
  await finish(admin, wizard);
}

/** Checks the resource types that are built into Windows. */
async function builtInTypes(admin: AdminWindow): Promise<void> {
  const { driver } = admin;
  await programPages(admin);
  const service = await begin(admin, 'Shares', 'Generic Service', 'Archive');
  await goToNextPage(driver, service, 'Possible Owners');
  await driver.openRow(service.getByRole('listbox', { name: 'Possible owners' }), 'NODE1');
  await goToNextPage(driver, service, 'Dependencies');
  await driver.moveOptions(service, 'Available resources', ['Shares Name']);
  await goToNextPage(driver, service, 'Generic Service Parameters');
  await expectWizardBlocked(service, 'Specify the service name.');
  await driver.fill(field(service, 'Service name'), 'Archive');
  await checkScreen(driver, 'new resource generic service');
  await driver.press(service.getByRole('checkbox', { name: 'Use Network Name for computer name' }));
  await goToNextPage(driver, service, 'Registry Replication');
  await driver.press(button(service, 'Add...'));
  const key = service.getByRole('dialog');
  await driver.fill(field(key, 'Root registry key'), 'Software\\Nobody');
  await driver.press(button(key, 'OK'));
  await expectWizardBlocked(service, 'Registry key Software\\Nobody was not found on NODE2.');
  await checkScreen(driver, 'new resource registry replication, rejected');
  await driver.selectRow(service.getByRole('listbox', { name: 'Root registry keys' }), 'Software\\Nobody');
  await driver.press(button(service, 'Remove'));
  await finish(admin, service);
  const share = await begin(admin, 'Shares', 'File Share', 'Public');
  await toDependencies(driver, share);
  await goToNextPage(driver, share, 'File Share Parameters');
  await driver.fill(field(share, 'Share name'), 'Public');
  await driver.press(share.getByRole('radio', { name: 'Allow this number of users' }));
  await driver.fill(field(share, 'Users'), '20');
  await expectValueRejected(
    driver,
    share,
    field(share, 'Path'),
    'Public',
    'Public is not valid. Enter a full path',
  );
  await checkScreen(driver, 'new resource file share, rejected');
  await driver.press(share.getByRole('radio').first());
  await driver.fill(field(share, 'Path'), 'C:\\Public');
  await goBack(driver, share, 1);
  await goToNextPage(driver, share, 'File Share Parameters');
  expect(await field(share, 'Share name').inputValue()).toBe('Public');
  await finish(admin, share);
}

/** Checks the Generic Application and Generic Script pages, then cancels. */
async function programPages(admin: AdminWindow): Promise<void> {
  const { driver } = admin;
  const application = await begin(admin, 'Shares', 'Generic Application', 'Tool');
  await toDependencies(driver, application);
  await goToNextPage(driver, application, 'Generic Application Parameters');
  await expectWizardBlocked(application, 'Specify the command line.');
  await driver.fill(field(application, 'Command line'), 'tool.exe');
  await expectWizardBlocked(application, 'Specify the current directory.');
  await expectValueRejected(
    driver,
    application,
    field(application, 'Current directory'),
    'Tools',
    'Tools is not valid. Enter a full path',
  );
  await cancelWizard(driver, application);
  const script = await begin(admin, 'Shares', 'Generic Script', 'Script');
  await toDependencies(driver, script);
  await goToNextPage(driver, script, 'Generic Script Parameters');
  await expectWizardBlocked(script, 'Specify the script file path.');
  await expectValueRejected(
    driver,
    script,
    field(script, 'Script filepath'),
    'a.vbs',
    'a.vbs is not valid. Enter a full path',
  );
  await cancelWizard(driver, script);
}

/** Checks that a disk cannot be added twice, then adds the data disk. */
async function physicalDisk(admin: AdminWindow): Promise<void> {
  const { driver } = admin;
  const wizard = await begin(admin, 'EVS1', 'Physical Disk', 'Disk S:');
  await toDependencies(driver, wizard);
  await goToNextPage(driver, wizard, 'Disk Parameters');
  await checkScreen(driver, 'new resource disk');
  const disks = wizard.getByRole('listbox', { name: 'Disk' });
  await disks.getByRole('option', { name: /^Disk Q:/ }).click();
  await expectWizardBlocked(wizard, 'The disk is already a cluster resource.');
  await disks.getByRole('option', { name: /^Disk S:/ }).click();
  await finish(admin, wizard);
  await spoolFolder(admin);
}

/** Checks the Print Spooler Parameters page, which is reachable only with a disk dependency. */
async function spoolFolder(admin: AdminWindow): Promise<void> {
  const { driver } = admin;
  const wizard = await begin(admin, 'EVS1', 'Print Spooler', 'Spooler');
  await toDependencies(driver, wizard, ['EVS1 Network Name', 'Disk S:']);
  await goToNextPage(driver, wizard, 'Print Spooler Parameters');
  await expectWizardBlocked(wizard, 'Specify the spool folder.');
  await expectValueRejected(
    driver,
    wizard,
    field(wizard, 'Spool folder'),
    'Spool',
    'Spool is not valid. Enter a full path',
  );
  await cancelWizard(driver, wizard);
}

/** Checks Change Group and Move Group. */
async function groupsOfResources({ driver, window, tree, list }: AdminWindow): Promise<void> {
  await driver.selectRow(tree, 'Shares');
  await shareProperties({ driver, window, list });
  await rowWithText(tree, 'Shares').click({ button: 'right' });
  await driver.page.getByRole('menuitem', { name: 'Move Group' }).click();
  for (const [item, why] of [
    ['Best Possible', 'No other node is currently available to host this group.'],
    [
      'NODE1',
      'NODE1 is not a possible owner of every resource in the group. Add it to the possible owners, or use another node.',
    ],
  ] as const)
    await driver.page.getByRole('menuitem', { name: item }).filter({ hasText: why }).waitFor();
  for (let menu = 0; menu < 2; menu += 1) await driver.page.keyboard.press('Escape');
  await driver.command(window, list, 'Archive', ['Delete']);
  await window.getByRole('alertdialog').waitFor();
  await checkScreen(driver, 'confirmation, delete');
  await answerMessageBox(driver, window, 'Yes');
  await list.getByRole('row', { name: 'Archive' }).waitFor({ state: 'hidden' });
  // Both groups must be on the same node (CM-31).
  await driver.command(window, tree, 'Shares', ['Move Group', 'NODE1']);
  const change = () => driver.command(window, list, 'Public', ['Change Group', 'EVS1']);
  await change();
  await answerMessageBox(driver, window, 'No');
  await change();
  await answerMessageBox(driver, window, 'Yes');
  await list.getByRole('row', { name: 'Public' }).waitFor({ state: 'hidden' });
}

/** Edits the Parameters tab of a File Share resource. */
async function shareProperties({ driver, window, list }: Omit<AdminWindow, 'tree'>): Promise<void> {
  const sheet = window.getByRole('dialog', { name: 'Public Properties' });
  await driver.command(window, list, 'Public', ['Properties']);
  await driver.press(sheet.getByRole('tab', { name: 'Parameters' }));
  for (const [path, why] of [
    ['', 'Specify the path.'],
    ['Public', 'Public is not valid. Enter a full path'],
  ] as const) {
    await driver.fill(field(sheet, 'Path'), path);
    await sheet.getByText(why).first().waitFor();
    expect(await button(sheet, 'OK').isDisabled()).toBe(true);
  }
  await driver.fill(field(sheet, 'Path'), 'S:\\Public');
  await driver.fill(field(sheet, 'Comment'), 'For all');
  await driver.press(sheet.getByRole('radio', { name: 'Allow this number of users' }));
  await driver.press(button(sheet, 'OK'));
  await sheet.waitFor({ state: 'hidden' });
}
