import type { Locator } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { openComponentSelection } from '../support/play/exchange-setup.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import { runAtPrompt } from '../support/play/prompt.ts';
import type { UiDriver } from '../support/play/ui-driver.ts';
import {
  answerMessageBox,
  button,
  clickNext,
  desktopOf,
  fastForwardUntil,
  openConsole,
  skipUntil,
  switchScreen,
} from '../support/play/ui-steps.ts';
import {
  cancelWizard,
  expectValuesRejected,
  expectWizardBlocked,
  field,
  goBack,
  goToNextPage,
} from '../support/play/wizards.ts';
import { windowsSetupSession } from '../support/screens/session-fixtures.ts';
import { sessionBeforeExchangeSetup, sessionWithBlankDisks } from '../support/screens/wizard-sessions.ts';
import { listSubmittedCommands, mountServerScreen } from '../support/server-screen/mount.ts';

describe('the Windows and Setup wizards', () => {
  it('validate and retain input, change nothing when canceled and submit the expected commands', async () => {
    const page = await mountServerScreen(sessionWithBlankDisks(), 'NODE1');
    const driver = createPointerDriver(page);
    const disks = await openConsole(driver, 'NODE1', ['Administrative Tools', 'Disk Management']);
    await initializeDisks(driver, disks);
    await newPartition(driver, disks);
    await newUser(driver);
    await addresses(driver);
    expect(await listSubmittedCommands(page)).toMatchObject([
      { type: 'initialiseDisk', disk: 1 },
      { type: 'initialiseDisk', disk: 2 },
      { type: 'convertDisk', disk: 2, to: 'dynamic' },
      { type: 'formatVolume', disk: 1, letter: 'Q', label: 'Quorum', fileSystem: 'NTFS' },
      { type: 'createUser', name: 'svc-cluster', displayName: 'Cluster M. Service' },
      // The log includes rejected commands.
      { type: 'resetPassword', name: 'svc-cluster', password: 'a' },
    ]);
    expect(pageProblems(page)).toEqual([]);
  });

  it('check the prerequisites of Exchange Setup and install the missing components', async () => {
    const page = await mountServerScreen(sessionBeforeExchangeSetup(), 'NODE2');
    const driver = createPointerDriver(page);
    await checkMissingComponents(driver);
    await components(driver);
    await checkClusterPrerequisites(driver);
    await switchScreen(driver, 'NODE1');
    await setup(driver);
    await switchScreen(driver, 'NODE2');
    await checkConcurrentSetup(driver);
    expect(await listSubmittedCommands(page)).toMatchObject([
      { type: 'installWindowsComponents', node: 'NODE2', components: ['smtp', 'nntp'] },
      { type: 'startClusterService', node: 'NODE2' },
      { type: 'onlineResource', resource: 'MSDTC' },
      { type: 'installExchange', node: 'NODE1', components: ['messaging', 'systemManagement'] },
    ]);
    expect(pageProblems(page)).toEqual([]);
  });

  it('Windows Setup validates and retains input, installs Windows and lets you cancel a reinstallation', async () => {
    const page = await mountServerScreen(windowsSetupSession(), 'NODE1');
    const driver = createPointerDriver(page);
    await windowsSetup(driver);
    await skipUntil(driver, button(desktopOf(driver, 'NODE1'), 'Start'));
    const again = await openConsole(driver, 'NODE1', ['Windows CD', 'Setup'], 'Windows Setup');
    await goToNextPage(driver, again, 'Computer Name and Administrator Password');
    await cancelWizard(driver, again);
    expect(await listSubmittedCommands(page)).toMatchObject([
      { type: 'installWindows', node: 'NODE1', edition: 'enterprise', name: 'NODE1', workgroup: 'ROOM' },
    ]);
    expect(pageProblems(page)).toEqual([]);
  });
});

/** The Initialize and Convert Disk Wizard opens automatically and can be canceled. */
async function initializeDisks(driver: UiDriver, window: Locator): Promise<void> {
  const wizard = window.getByRole('dialog', { name: 'Initialize and Convert Disk Wizard' });
  await goToNextPage(driver, wizard, 'Select Disks to Initialize');
  const box = (number: number) => wizard.getByRole('checkbox', { name: new RegExp(`^Disk ${number} `) });
  for (const number of [1, 2]) await driver.press(box(number));
  await expectWizardBlocked(wizard, 'Select at least one disk.');
  await cancelWizard(driver, wizard);
  const picture = window.getByRole('listbox', { name: 'Disks on NODE1' });
  await driver.command(window, picture, 'Disk 1', ['Initialize Disk...']);
  await goToNextPage(driver, wizard, 'Select Disks to Initialize');
  if (!(await box(2).isChecked())) await driver.press(box(2));
  await goToNextPage(driver, wizard, 'Select Disks to Convert');
  // Both disks remain basic by default.
  expect(await box(2).isChecked()).toBe(false);
  await driver.press(box(2));
  await goToNextPage(driver, wizard, /Completing/);
  await wizard.getByText('The following disks will be converted to dynamic disks:').waitFor();
  await goBack(driver, wizard, 2);
  expect(await box(2).isChecked()).toBe(true);
  await goToNextPage(driver, wizard, 'Select Disks to Convert');
  expect(await box(1).isChecked()).toBe(false);
  await goToNextPage(driver, wizard, /Completing/);
  await driver.press(button(wizard, 'Finish'));
  await wizard.waitFor({ state: 'hidden' });
}

/** Creates a partition with a drive letter and a label. FAT32 has a lower limit on label length. */
async function newPartition(driver: UiDriver, window: Locator): Promise<void> {
  const picture = window.getByRole('listbox', { name: 'Disks on NODE1' });
  const wizard = window.getByRole('dialog', { name: 'New Partition Wizard' });
  const label = wizard.getByRole('textbox', { name: 'Volume label' });
  const open = async () => {
    await driver.command(window, picture, 'Disk 1', ['New Partition...']);
    for (const page of ['Select Partition Type', 'Specify Partition Size', 'Assign Drive Letter or Path'])
      await goToNextPage(driver, wizard, page);
    await checkMountPointErrors(driver, wizard);
    await driver.choose(wizard.getByRole('button', { name: /Drive letter:/ }), 'Q:');
    await goToNextPage(driver, wizard, 'Format Partition');
  };
  await open();
  await driver.choose(wizard.getByRole('button', { name: /File system/ }), 'FAT32');
  await expectValuesRejected(driver, wizard, label, [
    ['LongerThanEleven', 'The name is too long.'],
    ['A*', 'The name contains invalid characters.'],
  ]);
  await cancelWizard(driver, wizard);
  await open();
  await driver.fill(label, 'Quorum');
  await goToNextPage(driver, wizard, /Completing/);
  await goBack(driver, wizard, 1);
  expect(await label.inputValue()).toBe('Quorum');
  await goBack(driver, wizard, 1);
  await wizard.getByRole('button', { name: /Drive letter:.*Q:|Q:.*Drive letter:/ }).waitFor();
  await goToNextPage(driver, wizard, 'Format Partition');
  await goToNextPage(driver, wizard, /Completing/);
  await driver.press(button(wizard, 'Finish'));
  await wizard.waitFor({ state: 'hidden' });
}

/** A mount point must be on a shared volume that this computer can access (L-14). */
async function checkMountPointErrors(driver: UiDriver, wizard: Locator): Promise<void> {
  await driver.press(wizard.getByRole('radio', { name: 'Mount in an empty NTFS folder' }));
  await expectValuesRejected(driver, wizard, wizard.getByRole('textbox', { name: 'Folder:' }), [
    ['Logs', /Specify a folder in the root of a volume/],
    ['C:\\Logs', /Folders on drive C: are available only to the local server/],
  ]);
  await driver.press(wizard.getByRole('radio', { name: 'Assign a drive letter' }));
}

/** The New Object - User wizard reports errors in message boxes, as in Windows. */
async function newUser(driver: UiDriver): Promise<void> {
  const path = ['Administrative Tools', 'Active Directory Users and Computers'];
  const window = await openConsole(driver, 'NODE1', path);
  const tree = window.getByRole('treegrid', { name: 'Directory' });
  const wizard = window.getByRole('dialog', { name: 'New Object - User' });
  const logonName = wizard.getByRole('textbox', { name: /^User logon name:/ });
  const expectErrorBox = async (text: RegExp) => {
    await clickNext(driver, wizard);
    await window.getByRole('alertdialog').getByText(text).waitFor();
    await answerMessageBox(driver, window, 'OK');
  };
  await driver.command(window, tree, 'Users', ['New', 'User']);
  await driver.fill(field(wizard, 'First name:'), 'Cluster');
  await driver.fill(field(wizard, 'Initials:'), 'M');
  await driver.fill(field(wizard, 'Last name:'), 'Service');
  expect(await field(wizard, 'Full name:').inputValue()).toBe('Cluster M. Service');
  expect(await button(wizard, 'Next >').isDisabled()).toBe(true);
  for (const [name, why] of [
    ['a/b', /contains invalid characters/],
    ['x'.repeat(21), /too long/],
  ] as const) {
    await driver.fill(logonName, name);
    await expectErrorBox(why);
  }
  await driver.fill(logonName, 'svc-cluster');
  await goToNextPage(driver, wizard, 'Password');
  const [password, confirmation] = [
    wizard.getByLabel('Password:', { exact: true }),
    wizard.getByLabel('Confirm password:'),
  ];
  await driver.fill(password, 'Heart-8eat');
  await driver.fill(confirmation, 'other');
  await expectErrorBox(/do not match/);
  await driver.fill(password, 'a');
  await driver.fill(confirmation, 'a');
  await expectErrorBox(/minimum length/);
  await driver.fill(password, 'Heart-8eat');
  await driver.fill(confirmation, 'Heart-8eat');
  await driver.press(wizard.getByRole('checkbox', { name: 'Password never expires' }));
  await expectErrorBox(/Clear one of the two check boxes/);
  await driver.press(wizard.getByRole('checkbox', { name: /must change password/ }));
  await goToNextPage(driver, wizard, 'Summary');
  await goBack(driver, wizard, 2);
  expect(await logonName.inputValue()).toBe('svc-cluster');
  await goToNextPage(driver, wizard, 'Password');
  expect(await password.inputValue()).toBe('Heart-8eat');
  await goToNextPage(driver, wizard, 'Summary');
  await driver.press(button(wizard, 'Finish'));
  await window.getByRole('row', { name: 'Cluster M. Service' }).waitFor();
  await driver.command(window, tree, 'Users', ['New', 'User']);
  await driver.fill(field(wizard, 'First name:'), 'Nobody');
  await driver.fill(logonName, 'SVC-Cluster');
  await expectErrorBox(/already in use/);
  await cancelWizard(driver, wizard);
  await resetPassword(driver, window);
}

/** Checks Reset Password with mismatched passwords and with one that violates the password policy. */
async function resetPassword(driver: UiDriver, window: Locator): Promise<void> {
  const dialog = window.getByRole('dialog', { name: 'Reset Password' });
  await driver.command(window, window.getByRole('grid'), 'Cluster M. Service', ['Reset Password...']);
  for (const [password, confirmation, why] of [
    ['Heart-8eat', 'Heart-8aet', /do not match/],
    ['a', 'a', /minimum length/],
  ] as const) {
    await driver.fill(dialog.getByLabel('New password:'), password);
    await driver.fill(dialog.getByLabel('Confirm password:'), confirmation);
    await driver.press(button(dialog, 'OK'));
    await window.getByRole('alertdialog').getByText(why).waitFor();
    await answerMessageBox(driver, window, 'OK');
  }
  await cancelWizard(driver, dialog);
}

/** The TCP/IP properties dialog shows errors below the fields, and in a message box when you click OK. */
async function addresses(driver: UiDriver): Promise<void> {
  const window = await openConsole(driver, 'NODE1', ['Control Panel', 'Network Connections']);
  await driver.openRow(window.getByRole('grid', { name: 'Connections on NODE1' }), 'Public');
  const status = window.getByRole('dialog', { name: 'Public Status' });
  await driver.press(button(status, 'Properties'));
  const sheet = window.getByRole('dialog', { name: 'Public Properties' });
  await driver.press(button(sheet, 'Properties'));
  const dialog = window.getByRole('dialog', { name: 'Internet Protocol (TCP/IP) Properties' });
  for (const [label, wrong, why, right] of [
    ['IP address', '10.1.0.10', 'The IP address is already in use.', '10.1.0.21'],
    ['IP address', '224.1.0.1', /^The IP address is not valid/, '10.1.0.21'],
    ['Subnet mask', '255.0.255.0', 'The subnet mask is not valid.', '255.255.0.0'],
    ['Default gateway', '10.9.0.1', 'The default gateway is not valid for this address.', '10.1.0.1'],
    ['Preferred DNS server', '224.0.0.1', 'At least one DNS server address is not valid.', '10.1.0.10'],
  ] as const) {
    await driver.fillAddress(dialog, label, wrong);
    await dialog.getByText(why).waitFor();
    await driver.press(button(dialog, 'OK'));
    await window.getByRole('alertdialog').getByText(why).waitFor();
    await answerMessageBox(driver, window, 'OK');
    await driver.fillAddress(dialog, label, right);
  }
  for (const open of [dialog, sheet]) await cancelWizard(driver, open);
  await driver.press(button(status.locator('.c-dialog-buttons'), 'Close'));
  await status.waitFor({ state: 'detached' });
}

/** Exchange Setup cannot continue if required Windows components are missing. */
async function checkMissingComponents(driver: UiDriver): Promise<void> {
  const window = await openComponentSelection(driver, 'NODE2');
  await goToNextPage(driver, window, 'Prerequisites');
  await expectWizardBlocked(window, /Windows components are missing on NODE2/);
  await cancelWizard(driver, window);
}

async function components(driver: UiDriver): Promise<void> {
  const open = async () => {
    const path = ['Control Panel', 'Add or Remove Programs'];
    const window = await openConsole(driver, 'NODE2', path, 'Add or Remove Programs');
    await window.getByRole('heading', { name: 'Windows Components' }).waitFor();
    return window;
  };
  const box = (window: Locator, name: string) => window.getByRole('checkbox', { name });
  const first = await open();
  await driver.press(box(first, 'SMTP Service'));
  await driver.press(box(first, 'SMTP Service'));
  await expectWizardBlocked(first, 'Select a component that is not already installed.');
  await cancelWizard(driver, first);
  const window = await open();
  for (const name of ['SMTP Service', 'NNTP Service']) await driver.press(box(window, name));
  await goToNextPage(driver, window, 'Configuring Components');
  await skipUntil(driver, window.getByText('You have successfully completed'));
  await driver.press(button(window, 'Finish'));
}

async function setup(driver: UiDriver): Promise<void> {
  const window = await openComponentSelection(driver, 'NODE1');
  const action = (component: string) =>
    window.getByRole('button', { name: new RegExp(`Action for ${component}`) });
  await driver.choose(action('Microsoft Exchange$|Microsoft Exchange [A-Z][a-z]+$'), 'Custom');
  await driver.choose(action('Microsoft Exchange System Management Tools'), 'None');
  await expectWizardBlocked(window, /^Select both "Messaging and Collaboration Services/);
  await driver.choose(action('Microsoft Exchange System Management Tools'), 'Install');
  const path = window.getByRole('textbox', { name: 'Install path' });
  await expectValuesRejected(driver, window, path, [
    ['Q:\\Exchsrvr', /Install the program files on a local drive/],
  ]);
  await driver.fill(path, 'C:\\Exchsrvr');
  await goToNextPage(driver, window, 'Prerequisites');
  await window.getByText('All prerequisites are met.').waitFor();
  await clickNext(driver, window);
  await driver.press(button(window.getByRole('alertdialog'), 'OK'));
  await window.getByRole('heading', { name: 'Installation Summary' }).waitFor();
  await goBack(driver, window, 3);
  expect(await window.getByRole('radio', { name: 'I agree', exact: true }).isChecked()).toBe(true);
  for (const page of ['Component Selection', 'Prerequisites']) await goToNextPage(driver, window, page);
  await clickNext(driver, window);
  await driver.press(button(window.getByRole('alertdialog'), 'OK'));
  await goToNextPage(driver, window, 'Component Progress');
}

/** The prerequisite list updates while it is open. Fixing one problem reveals the next. */
async function checkClusterPrerequisites(driver: UiDriver): Promise<void> {
  const window = await openComponentSelection(driver, 'NODE2');
  await goToNextPage(driver, window, 'Prerequisites');
  await expectWizardBlocked(window, /the Cluster service is not running on this computer/);
  await runAtPrompt(driver, 'NODE2', [['cluster node NODE2 /start', /NODE2/]]);
  await fastForwardUntil(driver, window.getByText(/requires an online Distributed Transaction Coordinator/));
  await expectWizardBlocked(window, /requires an online Distributed Transaction Coordinator/);
  await runAtPrompt(driver, 'NODE2', [['cluster res MSDTC /online', /MSDTC/]]);
  await fastForwardUntil(driver, window.getByText('All prerequisites are met.'));
  await cancelWizard(driver, window);
}

/** Setup is blocked on NODE2 while it is running on NODE1 (E-39a). */
async function checkConcurrentSetup(driver: UiDriver): Promise<void> {
  const window = await openComponentSelection(driver, 'NODE2');
  await goToNextPage(driver, window, 'Prerequisites');
  await expectWizardBlocked(
    window,
    'Setup is running on another node. Install Exchange on one node at a time.',
  );
  await driver.press(button(window, 'Cancel'));
}

/** Triggers each error, goes back and then installs. Cancel is disabled on a server without Windows. */
async function windowsSetup(driver: UiDriver): Promise<void> {
  const setup = driver.page.locator('.ws-screen');
  await setup.getByRole('heading', { name: 'Installation CD' }).waitFor();
  expect(await button(setup, 'Cancel').isDisabled()).toBe(true);
  const cd = setup.getByRole('radio', { name: /Enterprise Edition/ });
  await driver.press(cd);
  await goToNextPage(driver, setup, 'Computer Name and Administrator Password');
  const name = field(setup, 'Computer name:');
  await expectValuesRejected(driver, setup, name, [
    ['', 'Enter a name.'],
    ['A NAME', 'The name contains invalid characters.'],
    ['node2', 'This name is already in use.'],
  ]);
  await driver.fill(name, 'NODE1');
  await driver.fill(setup.getByLabel('Administrator password:'), 'Adm1n-room');
  await expectValuesRejected(driver, setup, setup.getByLabel('Confirm password:'), [
    ['Adm1n-rom', 'The passwords do not match.'],
  ]);
  await driver.fill(setup.getByLabel('Confirm password:'), 'Adm1n-room');
  await goToNextPage(driver, setup, 'Networking Settings');
  await expectValuesRejected(driver, setup, field(setup, 'Workgroup:'), [
    ['', 'Enter a name.'],
    ['A GROUP', 'The name contains invalid characters.'],
  ]);
  await driver.fill(field(setup, 'Workgroup:'), 'ROOM');
  await goToNextPage(driver, setup, 'Ready to Install');
  await goBack(driver, setup, 3);
  expect(await cd.isChecked()).toBe(true);
  await goToNextPage(driver, setup, 'Computer Name and Administrator Password');
  expect(await name.inputValue()).toBe('NODE1');
  for (const page of ['Networking Settings', 'Ready to Install']) await goToNextPage(driver, setup, page);
  await driver.press(button(setup, 'Install'));
}
