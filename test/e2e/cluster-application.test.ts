import type { Locator, Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import type { CommandOf } from '#domain';
import { pageProblems } from '../support/browser.ts';
import { createKeyboardDriver } from '../support/play/keyboard-driver.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import type { UiDriver } from '../support/play/ui-driver.ts';
import { answerMessageBox, button, clickNext, windowByTitle } from '../support/play/ui-steps.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { sessionBeforeCommand } from '../support/screens/session-fixtures.ts';
import { listSubmittedCommands, mountServerScreen } from '../support/server-screen/mount.ts';

/** Exchange is installed on both nodes, but no virtual server exists yet. */
const builtCluster = () => sessionBeforeCommand(({ type }) => type === 'createGroup');

describe('the Cluster Application wizard', () => {
  /** Opens Cluster Administrator on NODE1 and returns helpers for the wizard. */
  async function begin(createDriver: (page: Page) => UiDriver) {
    const page = await mountServerScreen(builtCluster(), 'NODE1');
    const desk = new DesktopDriver(page);
    await desk.start('Administrative Tools', 'Cluster Administrator');
    await desk.press('OK');
    const driver = createDriver(page);
    const window = windowByTitle(driver, 'Cluster Administrator - [MAILCLUS]');
    const tree = window.getByRole('treegrid', { name: 'Cluster tree' });
    const wizard = window.getByRole('dialog', { name: 'Cluster Application Wizard' });
    const open = async (object: string) => {
      await driver.command(window, tree, object, ['Configure Application']);
      await wizard.waitFor();
      await clickNext(driver, wizard);
    };
    return { page, hands: driver, window, tree, wizard, open };
  }

  it('keeps its input across Back and Next and creates the application, by keyboard', async () => {
    const { page, hands: driver, window, tree, wizard, open } = await begin(createKeyboardDriver);
    await open('Groups');
    await clickNext(driver, wizard);
    await clickNext(driver, wizard);
    await driver.fill(field(wizard, 'Name'), 'PRINT');
    await driver.fill(field(wizard, 'Description'), 'Print queues');
    await clickNext(driver, wizard);
    await driver.fill(field(wizard, 'Network name'), 'PRINTSRV');
    await driver.fillAddress(wizard, 'IP address', '10.1.0.77');
    await clickNext(driver, wizard);
    await setFailover(driver, wizard, window);
    await clickNext(driver, wizard);
    await clickNext(driver, wizard);
    await driver.choose(wizard.getByRole('button', { name: /Resource type/ }), 'Generic Service');
    await clickNext(driver, wizard);
    await driver.fill(field(wizard, 'Name'), 'Print Queue');
    await clickNext(driver, wizard);
    await driver.moveOptions(wizard, 'Available resources', ['PRINT Network Name']);
    await clickNext(driver, wizard);
    await driver.fill(field(wizard, 'Service name'), 'PrintQueue');
    for (let back = 0; back < 7; back += 1) await driver.press(button(wizard, '< Back'));
    expect(await field(wizard, 'Name').inputValue()).toBe('PRINT');
    for (let forth = 0; forth < 9; forth += 1) await clickNext(driver, wizard);
    await wizard.getByRole('heading', { name: /Completing/ }).waitFor();
    await driver.press(button(wizard, 'Finish'));
    await answerMessageBox(driver, window, 'OK');
    await tree.getByRole('row', { name: 'PRINT' }).first().waitFor();
    expect(await listSubmittedCommands(page)).toEqual([expectedCommand]);
    expect(pageProblems(page)).toEqual([]);
  });

  it('explains invalid input and changes nothing when canceled', async () => {
    const { page, hands: driver, window, wizard, open } = await begin(createPointerDriver);
    await open('MAILCLUS');
    await checkNewServerErrors(driver, wizard, window);
    await checkApplicationErrors(driver, wizard);
    await page.keyboard.press('Escape');
    await wizard.waitFor({ state: 'hidden' });
    await open('Cluster Group');
    expect(await wizard.getByRole('radio', { name: 'Use an existing virtual server' }).isChecked()).toBe(
      true,
    );
    await checkAttendantErrors(driver, wizard);
    await driver.press(button(wizard, 'Cancel'));
    await wizard.waitFor({ state: 'hidden' });
    expect(await listSubmittedCommands(page)).toEqual([]);
    expect(pageProblems(page)).toEqual([]);
  });
});

const expectedCommand: CommandOf<'configureApplication'> = {
  type: 'configureApplication',
  group: 'PRINT',
  virtualServer: {
    existingGroup: '',
    description: 'Print queues',
    policy: { failoverThreshold: 3 },
    ipAddress: {
      resource: 'PRINT IP Address',
      description: '',
      possibleOwners: ['NODE1', 'NODE2'],
      parameters: { address: '10.1.0.77', mask: '255.255.0.0', network: 'Public', enableNetbios: true },
    },
    networkName: {
      resource: 'PRINT Network Name',
      description: '',
      possibleOwners: ['NODE1', 'NODE2'],
      parameters: { networkName: 'PRINTSRV', requireDns: true, requireKerberos: false },
    },
  },
  application: {
    resource: 'Print Queue',
    description: '',
    resourceType: 'Generic Service',
    separateMonitor: false,
    possibleOwners: ['NODE1', 'NODE2'],
    dependsOn: ['PRINT Network Name'],
    parameters: { serviceName: 'PrintQueue', startupParameters: '', useNetworkName: false },
  },
};

const field = (within: Locator, name: string) => within.getByRole('textbox', { name, exact: true });

/** Opens the advanced properties for a category. */
async function openSheet(
  driver: UiDriver,
  wizard: Locator,
  window: Locator,
  category: string,
): Promise<Locator> {
  await driver.selectRow(wizard.getByRole('listbox', { name: 'Categories' }), category);
  await driver.press(button(wizard, 'Advanced Properties...'));
  const sheet = window.getByRole('dialog', { name: `${category} Properties` });
  await sheet.waitFor();
  return sheet;
}

async function close(driver: UiDriver, sheet: Locator, how: 'OK' | 'Cancel'): Promise<void> {
  await driver.press(button(sheet, how));
  await sheet.waitFor({ state: 'hidden' });
}

/**
 * Sets the failover threshold to 3 and requires DNS registration. Also cancels an edit, which must not apply.
 */
async function setFailover(driver: UiDriver, wizard: Locator, window: Locator): Promise<void> {
  for (const [threshold, how] of [
    ['7', 'Cancel'],
    ['3', 'OK'],
  ] as const) {
    const group = await openSheet(driver, wizard, window, 'Resource Group');
    await driver.press(group.getByRole('tab', { name: 'Failover' }));
    await driver.fill(group.getByRole('textbox', { name: /^Threshold/ }), threshold);
    await close(driver, group, how);
  }
  const name = await openSheet(driver, wizard, window, 'Network Name Resource');
  await driver.press(name.getByRole('tab', { name: 'Parameters' }));
  await driver.press(name.getByRole('checkbox', { name: 'DNS Registration must succeed' }));
  await close(driver, name, 'OK');
}

/** Asserts that the page shows the error and that Next is disabled. */
async function expectPageError(wizard: Locator, why: string | RegExp): Promise<void> {
  await wizard.getByText(why).first().waitFor();
  expect(await button(wizard, 'Next >').isDisabled()).toBe(true);
}

async function checkNewServerErrors(driver: UiDriver, wizard: Locator, window: Locator): Promise<void> {
  await clickNext(driver, wizard);
  await driver.press(wizard.getByRole('radio', { name: 'Use an existing resource group' }));
  await expectPageError(wizard, 'Enter a name.');
  await driver.choose(wizard.getByRole('button', { name: /Group/ }), 'Disk Group 1');
  await clickNext(driver, wizard);
  expect(await field(wizard, 'Name').inputValue()).toBe('Disk Group 1');
  await driver.press(button(wizard, '< Back'));
  await driver.press(wizard.getByRole('radio', { name: 'Create a new resource group' }));
  await clickNext(driver, wizard);
  await expectPageError(wizard, 'Enter a name.');
  for (const [name, why] of [
    ['Cluster Group', 'This name is already in use.'],
    ['A*', 'The name contains invalid characters.'],
    ['x'.repeat(101), 'The name is too long.'],
  ] as const) {
    await driver.fill(field(wizard, 'Name'), name);
    await expectPageError(wizard, why);
  }
  await driver.fill(field(wizard, 'Name'), 'POST');
  await clickNext(driver, wizard);
  await expectPageError(wizard, 'Enter a name.');
  await driver.fill(field(wizard, 'Network name'), 'POST');
  await expectPageError(wizard, /The IP address is not valid/);
  await driver.fillAddress(wizard, 'IP address', '10.1.0.30');
  await expectPageError(wizard, 'The IP address is already in use.');
  await driver.fillAddress(wizard, 'IP address', '10.9.0.31');
  await expectPageError(wizard, /is not on any of the cluster's public networks/);
  await driver.fillAddress(wizard, 'IP address', '10.1.0.31');
  for (const [name, why] of [
    ['mailclus', 'This name is already in use.'],
    ['A NAME', 'The name contains invalid characters.'],
    ['MORE-THAN-FIFTEEN', 'The name is too long.'],
  ] as const) {
    await driver.fill(field(wizard, 'Network name'), name);
    await expectPageError(wizard, why);
  }
  await driver.fill(field(wizard, 'Network name'), 'POST');
  await clickNext(driver, wizard);
  await checkAdvancedErrors(driver, wizard, window);
}

async function checkAdvancedErrors(driver: UiDriver, wizard: Locator, window: Locator): Promise<void> {
  const name = async (text: string) => {
    const sheet = await openSheet(driver, wizard, window, 'Network Name Resource');
    await driver.fill(field(sheet, 'Name'), text);
    await close(driver, sheet, 'OK');
  };
  await name('Cluster Name');
  await expectPageError(wizard, 'This name is already in use.');
  await name(' ');
  await expectPageError(wizard, 'Enter a name.');
  await name('Name of POST');
  const mask = async (text: string) => {
    const sheet = await openSheet(driver, wizard, window, 'IP Address Resource');
    await driver.press(sheet.getByRole('tab', { name: 'Parameters' }));
    await driver.fillAddress(sheet, 'Subnet mask', text);
    await close(driver, sheet, 'OK');
  };
  await mask('255.0.255.0');
  await expectPageError(wizard, 'The subnet mask is not valid.');
  await mask('255.255.0.0');
}

async function checkApplicationErrors(driver: UiDriver, wizard: Locator): Promise<void> {
  const type = wizard.getByRole('button', { name: /Resource type/ });
  await clickNext(driver, wizard);
  await clickNext(driver, wizard);
  await driver.choose(type, 'Distributed Transaction Coordinator');
  await expectPageError(wizard, 'The cluster can have only one resource of this type.');
  await driver.choose(type, 'Microsoft Exchange Routing Service');
  await expectPageError(wizard, 'The System Attendant creates resources of this type automatically.');
  await driver.choose(type, 'Microsoft Exchange System Attendant');
  await clickNext(driver, wizard);
  await expectPageError(wizard, 'Enter a name.');
  await driver.fill(field(wizard, 'Name'), 'Name of POST');
  await expectPageError(wizard, 'This name is already in use.');
  await driver.fill(field(wizard, 'Name'), 'POST System Attendant');
  await clickNext(driver, wizard);
  await expectPageError(wizard, 'A required dependency (Network Name) is missing.');
  await driver.moveOptions(wizard, 'Available resources', ['Name of POST']);
  await expectPageError(wizard, 'A required dependency (Physical Disk) is missing.');
}

/**
 * Checks validation for an existing virtual server: having nothing to create, and the System Attendant pages.
 */
async function checkAttendantErrors(driver: UiDriver, wizard: Locator): Promise<void> {
  await clickNext(driver, wizard);
  await driver.press(wizard.getByRole('radio', { name: /^No/ }));
  await expectPageError(wizard, /The virtual server already exists/);
  await driver.press(wizard.getByRole('radio', { name: /^Yes/ }));
  await clickNext(driver, wizard);
  await driver.choose(
    wizard.getByRole('button', { name: /Resource type/ }),
    'Microsoft Exchange System Attendant',
  );
  await clickNext(driver, wizard);
  await driver.fill(field(wizard, 'Name'), 'SA');
  await clickNext(driver, wizard);
  await driver.moveOptions(wizard, 'Available resources', ['Cluster Name', 'Disk Q:']);
  for (const _page of ['Administrative Group', 'Routing Group', 'Data Directory'])
    await clickNext(driver, wizard);
  for (const [path, why] of [
    ['', 'Specify the data directory.'],
    ['C:\\Exchsrvr', /must be on a disk in this group/],
    ['Exchsrvr', /Enter a full path for the data directory/],
  ] as const) {
    await driver.fill(field(wizard, 'Data directory'), path);
    await expectPageError(wizard, why);
  }
  await driver.fill(field(wizard, 'Data directory'), 'Q:\\Exchsrvr');
  await clickNext(driver, wizard);
  await wizard.getByRole('heading', { name: /Completing/ }).waitFor();
}
