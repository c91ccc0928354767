import type { Locator, Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import type { CommandOf } from '#domain';
import { pageProblems } from '../support/browser.ts';
import { createKeyboardDriver } from '../support/play/keyboard-driver.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import type { UiDriver } from '../support/play/ui-driver.ts';
import { answerMessageBox, button, clickNext, windowByTitle } from '../support/play/ui-steps.ts';
import { checkScreen, expectWizardBlocked, field, goToNextPage } from '../support/play/wizards.ts';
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
      await wizard.getByRole('heading', { name: /Welcome/ }).waitFor();
      await clickNext(driver, wizard);
    };
    return { page, hands: driver, window, tree, wizard, open };
  }

  it('keeps its input across Back and Next and creates the application, by keyboard', async () => {
    const { page, hands: driver, window, tree, wizard, open } = await begin(createKeyboardDriver);
    await open('Groups');
    await enterVirtualServer(driver, wizard);
    await setAdvancedProperties(driver, wizard, window);
    await enterApplication(driver, wizard);
    for (let back = 0; back < 7; back += 1) await driver.press(button(wizard, '< Back'));
    expect(await field(wizard, 'Name').inputValue()).toBe('PRINT');
    for (let forth = 0; forth < 7; forth += 1) await clickNext(driver, wizard);
    for (const heading of ['Registry Replication', /Completing/]) await goToNextPage(driver, wizard, heading);
    await checkScreen(driver, 'application completing');
    await driver.press(button(wizard, 'Finish'));
    await answerMessageBox(driver, window, 'OK');
    await tree.getByRole('row', { name: 'PRINT' }).first().waitFor();
    expect(await listSubmittedCommands(page)).toEqual([expectedCommand]);
    expect(pageProblems(page)).toEqual([]);
  });

  it('offers existing groups and virtual servers, and changes nothing when canceled', async () => {
    const { page, hands: driver, window, wizard, open } = await begin(createPointerDriver);
    await driver.menu(window.getByRole('menuitem', { name: 'File' }), ['Configure Application']);
    await clickNext(driver, wizard);
    await checkGroupChoice(driver, wizard);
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
      resource: 'PRINT Address',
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

async function enterVirtualServer(driver: UiDriver, wizard: Locator): Promise<void> {
  await wizard.getByRole('heading', { name: 'Select or Create a Virtual Server' }).waitFor();
  await checkScreen(driver, 'application server');
  await goToNextPage(driver, wizard, 'Resource Group for the Virtual Server');
  await checkScreen(driver, 'application resource group');
  await goToNextPage(driver, wizard, 'Resource Group Name');
  await expectWizardBlocked(wizard, 'Enter a name.');
  await checkScreen(driver, 'application group name, empty');
  await driver.fill(field(wizard, 'Name'), 'PRINT');
  await driver.fill(field(wizard, 'Description'), 'Print queues');
  await goToNextPage(driver, wizard, 'Virtual Server Access Information');
  await driver.fill(field(wizard, 'Network name'), 'NODE1');
  await driver.fillAddress(wizard, 'IP address', '10.1.0.77');
  await expectWizardBlocked(wizard, 'This name is already in use.');
  await checkScreen(driver, 'application access, rejected');
  await driver.fill(field(wizard, 'Network name'), 'PRINTSRV');
  await goToNextPage(driver, wizard, 'Advanced Properties for the Virtual Server');
  await checkScreen(driver, 'application advanced');
}

async function enterApplication(driver: UiDriver, wizard: Locator): Promise<void> {
  await goToNextPage(driver, wizard, 'Create Application Cluster Resource');
  await checkScreen(driver, 'application, create resource');
  await goToNextPage(driver, wizard, 'Application Resource Type');
  await checkScreen(driver, 'application type');
  await driver.choose(wizard.getByRole('button', { name: /Resource type/ }), 'Generic Service');
  await goToNextPage(driver, wizard, 'Application Resource Name and Description');
  await driver.fill(field(wizard, 'Name'), 'Print Queue');
  await checkScreen(driver, 'application resource name');
  await goToNextPage(driver, wizard, 'Application Resource Dependencies');
  await driver.moveOptions(wizard, 'Available resources', ['PRINT Network Name']);
  await goToNextPage(driver, wizard, 'Generic Service Parameters');
  await driver.fill(field(wizard, 'Service name'), 'PrintQueue');
}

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
 * Changes the advanced properties in each category. Also cancels an edit, which must not apply.
 */
async function setAdvancedProperties(driver: UiDriver, wizard: Locator, window: Locator): Promise<void> {
  for (const [threshold, how] of [
    ['7', 'Cancel'],
    ['3', 'OK'],
  ] as const) {
    const group = await openSheet(driver, wizard, window, 'Resource Group');
    if (how === 'OK') await checkScreen(driver, 'application advanced Resource Group General');
    await driver.press(group.getByRole('tab', { name: 'Failover' }));
    await driver.fill(group.getByRole('textbox', { name: /^Threshold/ }), threshold);
    await close(driver, group, how);
  }
  const address = await openSheet(driver, wizard, window, 'IP Address Resource');
  await checkScreen(driver, 'application advanced IP Address Resource General');
  await driver.fill(field(address, 'Name'), 'PRINT Address');
  await driver.press(address.getByRole('tab', { name: 'Parameters' }));
  await checkScreen(driver, 'application advanced IP Address Resource Parameters');
  await driver.fillAddress(address, 'Subnet mask', '255.0.255.0');
  await close(driver, address, 'OK');
  await expectWizardBlocked(wizard, 'The subnet mask is not valid.');
  await openSheet(driver, wizard, window, 'IP Address Resource');
  await driver.press(address.getByRole('tab', { name: 'Parameters' }));
  await driver.fillAddress(address, 'Subnet mask', '255.255.0.0');
  await close(driver, address, 'OK');
  const name = await openSheet(driver, wizard, window, 'Network Name Resource');
  await driver.press(name.getByRole('tab', { name: 'Parameters' }));
  await driver.press(name.getByRole('checkbox', { name: 'DNS Registration must succeed' }));
  await close(driver, name, 'OK');
}

async function checkGroupChoice(driver: UiDriver, wizard: Locator): Promise<void> {
  await clickNext(driver, wizard);
  await driver.press(wizard.getByRole('radio', { name: 'Use an existing resource group' }));
  await expectWizardBlocked(wizard, 'Enter a name.');
  await driver.choose(wizard.getByRole('button', { name: /Group/ }), 'Disk Group 1');
  await clickNext(driver, wizard);
  expect(await field(wizard, 'Name').inputValue()).toBe('Disk Group 1');
  await driver.press(button(wizard, '< Back'));
  await driver.press(wizard.getByRole('radio', { name: 'Create a new resource group' }));
  await clickNext(driver, wizard);
  await expectWizardBlocked(wizard, 'Enter a name.');
}

/**
 * Checks validation for an existing virtual server: having nothing to create, and the System Attendant pages.
 */
async function checkAttendantErrors(driver: UiDriver, wizard: Locator): Promise<void> {
  await clickNext(driver, wizard);
  await driver.press(wizard.getByRole('radio', { name: /^No/ }));
  await expectWizardBlocked(wizard, /The virtual server already exists/);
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
  await driver.fill(field(wizard, 'Data directory'), '');
  await expectWizardBlocked(wizard, 'Specify the data directory.');
  await driver.fill(field(wizard, 'Data directory'), 'Q:\\Exchsrvr');
  await clickNext(driver, wizard);
  await wizard.getByRole('heading', { name: /Completing/ }).waitFor();
}
