import type { Locator } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { openComponentSelection } from '../support/play/exchange-setup.ts';
import { createKeyboardDriver } from '../support/play/keyboard-driver.ts';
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
  checkScreen,
  expectValueRejected,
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
    await components(driver);
    await checkClusterPrerequisites(driver);
    await switchScreen(driver, 'NODE1');
    await setup(driver);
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
  await wizard.getByRole('heading', { name: /Welcome to the Initialize/ }).waitFor();
  await goToNextPage(driver, wizard, 'Select Disks to Initialize');
  await checkScreen(driver, 'initialize select');
  const box = (number: number) => wizard.getByRole('checkbox', { name: new RegExp(`^Disk ${number} `) });
  for (const number of [1, 2]) await driver.press(box(number));
  await expectWizardBlocked(wizard, 'Select at least one disk.');
  await cancelWizard(driver, wizard);
  const picture = window.getByRole('listbox', { name: 'Disks on NODE1' });
  await driver.command(window, picture, 'Disk 1', ['Initialize Disk...']);
  await goToNextPage(driver, wizard, 'Select Disks to Initialize');
  if (!(await box(2).isChecked())) await driver.press(box(2));
  await goToNextPage(driver, wizard, 'Select Disks to Convert');
  await checkScreen(driver, 'initialize convert');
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
  const open = () => driver.command(window, picture, 'Disk 1', ['New Partition...']);
  const checkNextPage = async (heading: string) => {
    await goToNextPage(driver, wizard, heading);
    await checkScreen(driver, `partition ${heading}`);
  };
  await open();
  await goToNextPage(driver, wizard, 'Select Partition Type');
  await cancelWizard(driver, wizard);
  await open();
  for (const page of ['Select Partition Type', 'Specify Partition Size', 'Assign Drive'])
    await checkNextPage(page);
  await checkMountPointErrors(driver, wizard);
  await driver.choose(wizard.getByRole('button', { name: /Drive letter:/ }), 'Q:');
  await checkNextPage('Format Partition');
  const fileSystem = wizard.getByRole('button', { name: /File system/ });
  expect(await fileSystem.textContent()).toContain('NTFS');
  await driver.choose(fileSystem, 'FAT32');
  await expectValueRejected(driver, wizard, label, 'LongerThanEleven', 'The name is too long.');
  await driver.choose(fileSystem, 'NTFS');
  await driver.fill(label, 'Quorum');
  await goToNextPage(driver, wizard, /Completing/);
  await checkScreen(driver, 'partition completing');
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
  await expectValueRejected(
    driver,
    wizard,
    wizard.getByRole('textbox', { name: 'Folder:' }),
    'Logs',
    /Specify a folder in the root of a volume/,
  );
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
  await checkScreen(driver, 'new user names');
  await driver.fill(field(wizard, 'First name:'), 'Cluster');
  await driver.fill(field(wizard, 'Initials:'), 'M');
  await driver.fill(field(wizard, 'Last name:'), 'Service');
  expect(await field(wizard, 'Full name:').inputValue()).toBe('Cluster M. Service');
  expect(await button(wizard, 'Next >').isDisabled()).toBe(true);
  await driver.fill(logonName, 'svc-cluster');
  await goToNextPage(driver, wizard, 'Password');
  await checkScreen(driver, 'new user password');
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
  await checkScreen(driver, 'new user summary');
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

async function components(driver: UiDriver): Promise<void> {
  const open = async () => {
    const path = ['Control Panel', 'Add or Remove Programs'];
    const window = await openConsole(driver, 'NODE2', path, 'Add or Remove Programs');
    await window.getByRole('heading', { name: 'Windows Components' }).waitFor();
    return window;
  };
  const box = (window: Locator, name: string) => window.getByRole('checkbox', { name });
  const first = await open();
  await checkScreen(driver, 'windows components');
  await driver.press(box(first, 'SMTP Service'));
  await driver.press(box(first, 'SMTP Service'));
  await expectWizardBlocked(first, 'Select a component that is not already installed.');
  await cancelWizard(driver, first);
  const window = await open();
  for (const name of ['SMTP Service', 'NNTP Service']) await box(window, name).press('Space');
  await driver.page.keyboard.press('Enter');
  await window.getByRole('heading', { name: 'Configuring Components' }).waitFor();
  await checkScreen(driver, 'windows components, in progress');
  await skipUntil(driver, window.getByText('You have successfully completed'));
  await driver.press(button(window, 'Finish'));
}

async function setup(driver: UiDriver): Promise<void> {
  const window = await openConsole(driver, 'NODE1', ['Exchange CD', 'Setup'], 'Exchange Server 2003 Setup');
  await window.getByRole('heading', { name: /Welcome to the Exchange/ }).waitFor();
  await checkScreen(driver, 'setup welcome');
  await goToNextPage(driver, window, 'License Agreement');
  await checkScreen(driver, 'setup license');
  await driver.press(window.getByRole('radio', { name: 'I do not agree' }));
  await expectWizardBlocked(window, 'You must accept the agreement to continue.');
  await driver.press(window.getByRole('radio', { name: 'I agree', exact: true }));
  await goToNextPage(driver, window, 'Component Selection');
  await checkScreen(driver, 'setup components');
  const action = (component: string) =>
    window.getByRole('button', { name: new RegExp(`Action for ${component}`) });
  await driver.choose(action('Microsoft Exchange$|Microsoft Exchange [A-Z][a-z]+$'), 'Custom');
  await driver.choose(action('Microsoft Exchange System Management Tools'), 'None');
  await expectWizardBlocked(window, /^Select both "Messaging and Collaboration Services/);
  await driver.choose(action('Microsoft Exchange System Management Tools'), 'Install');
  const path = window.getByRole('textbox', { name: 'Install path' });
  await expectValueRejected(
    driver,
    window,
    path,
    'Q:\\Exchsrvr',
    /Install the program files on a local drive/,
  );
  await driver.fill(path, 'C:\\Exchsrvr');
  await goToNextPage(driver, window, 'Prerequisites');
  await window.getByText('All prerequisites are met.').waitFor();
  await clickNext(driver, window);
  await driver.press(button(window.getByRole('alertdialog'), 'OK'));
  await window.getByRole('heading', { name: 'Installation Summary' }).waitFor();
  await checkScreen(driver, 'setup summary');
  await goBack(driver, window, 3);
  expect(await window.getByRole('radio', { name: 'I agree', exact: true }).isChecked()).toBe(true);
  for (const page of ['Component Selection', 'Prerequisites']) await goToNextPage(driver, window, page);
  await clickNext(driver, window);
  await driver.press(button(window.getByRole('alertdialog'), 'OK'));
  await goToNextPage(driver, window, 'Component Progress');
  await checkScreen(driver, 'setup progress');
  await skipUntil(driver, window.getByRole('heading', { name: /Completing/ }));
  await checkScreen(driver, 'setup completion');
}

/** The prerequisite list updates while it is open. Fixing one problem reveals the next. */
async function checkClusterPrerequisites(driver: UiDriver): Promise<void> {
  const window = await openComponentSelection(driver, 'NODE2');
  await goToNextPage(driver, window, 'Prerequisites');
  await expectWizardBlocked(window, /the Cluster service is not running on this computer/);
  await runAtPrompt(driver, 'NODE2', [['cluster node NODE2 /start /wait:0', /NODE2/]]);
  await fastForwardUntil(driver, window.getByText(/requires an online Distributed Transaction Coordinator/));
  await expectWizardBlocked(window, /requires an online Distributed Transaction Coordinator/);
  await runAtPrompt(driver, 'NODE2', [['cluster res MSDTC /online /wait:0', /MSDTC/]]);
  await fastForwardUntil(driver, window.getByText('All prerequisites are met.'));
  await cancelWizard(driver, window);
}

/** Triggers each error, goes back and then installs. Cancel is disabled on a server without Windows. */
async function windowsSetup(driver: UiDriver): Promise<void> {
  const setup = driver.page.locator('.ws-screen');
  await setup.getByRole('heading', { name: 'Installation CD' }).waitFor();
  await checkScreen(driver, 'windows setup, cd');
  expect(await button(setup, 'Cancel').isDisabled()).toBe(true);
  const cd = setup.getByRole('radio', { name: /Enterprise Edition/ });
  await createKeyboardDriver(driver.page).press(cd);
  await driver.page.keyboard.press('Enter');
  await setup.getByRole('heading', { name: 'Computer Name and Administrator Password' }).waitFor();
  const name = field(setup, 'Computer name:');
  await expectValueRejected(driver, setup, name, '', 'Enter a name.');
  await driver.fill(name, 'NODE1');
  await driver.fill(setup.getByLabel('Administrator password:'), 'Adm1n-room');
  await expectValueRejected(
    driver,
    setup,
    setup.getByLabel('Confirm password:'),
    'Adm1n-rom',
    'The passwords do not match.',
  );
  await checkScreen(driver, 'windows setup, passwords differ');
  await driver.fill(setup.getByLabel('Confirm password:'), 'Adm1n-room');
  await goToNextPage(driver, setup, 'Networking Settings');
  await checkScreen(driver, 'windows setup, workgroup');
  await expectValueRejected(driver, setup, field(setup, 'Workgroup:'), '', 'Enter a name.');
  await driver.fill(field(setup, 'Workgroup:'), 'ROOM');
  await goToNextPage(driver, setup, 'Ready to Install');
  await checkScreen(driver, 'windows setup, ready');
  await goBack(driver, setup, 3);
  expect(await cd.isChecked()).toBe(true);
  await goToNextPage(driver, setup, 'Computer Name and Administrator Password');
  expect(await name.inputValue()).toBe('NODE1');
  for (const page of ['Networking Settings', 'Ready to Install']) await goToNextPage(driver, setup, page);
  await driver.press(button(setup, 'Install'));
  await driver.page.getByText('Formatting the system drive').waitFor();
  await checkScreen(driver, 'windows setup, text mode');
}
