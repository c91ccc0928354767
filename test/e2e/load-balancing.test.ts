import type { Locator } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { createKeyboardDriver } from '../support/play/keyboard-driver.ts';
import type { UiDriver } from '../support/play/ui-driver.ts';
import { button, clickNext, windowByTitle } from '../support/play/ui-steps.ts';
import { cancelWizard, checkScreen, expectWizardBlocked, goToNextPage } from '../support/play/wizards.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { frontEndSession } from '../support/screens/session-fixtures.ts';
import { listSubmittedCommands, mountServerScreen } from '../support/server-screen/mount.ts';

const field = (within: Locator, name: string) =>
  within.getByRole('textbox', { name: new RegExp(`^${name}:*$`) });

describe('the Network Load Balancing Manager wizards', () => {
  async function begin() {
    const page = await mountServerScreen(frontEndSession(), 'WEB1');
    const desk = new DesktopDriver(page);
    await desk.start('Administrative Tools', 'Network Load Balancing Manager');
    const driver = createKeyboardDriver(page);
    const window = windowByTitle(driver, 'Network Load Balancing Manager');
    const wizard = window.getByRole('dialog', { name: /^(New Cluster|Add Host To Cluster)$/ });
    const open = async (...path: readonly string[]) => {
      await driver.menu(window.getByRole('menuitem', { name: 'Cluster', exact: true }), path);
      await wizard.waitFor();
    };
    return { page, hands: driver, window, wizard, open };
  }

  it('keep their input across Back and Next, create a cluster and add a host, by keyboard', async () => {
    const { page, hands: driver, window, wizard, open } = await begin();
    await open('New...');
    await enterClusterParameters(driver, wizard);
    await cancelWizard(driver, wizard);
    await open('New...');
    await expectWizardBlocked(wizard, 'Specify the IP address.');
    await checkScreen(driver, 'nlb parameters');
    await enterClusterParameters(driver, wizard);
    await goToNextPage(driver, wizard, 'Cluster IP Addresses');
    await checkScreen(driver, 'nlb addresses');
    await goToNextPage(driver, wizard, 'Port Rules');
    await replacePortRule(driver, wizard);
    await goToNextPage(driver, wizard, 'Connect');
    await connectFirstHost(driver, wizard);
    await goToNextPage(driver, wizard, 'Host Parameters');
    await checkScreen(driver, 'nlb host');
    for (let back = 0; back < 4; back += 1) await driver.press(button(wizard, '< Back'));
    expect(await field(wizard, 'Full Internet name').inputValue()).toBe('mail.corp.example');
    for (let forth = 0; forth < 4; forth += 1) await clickNext(driver, wizard);
    await driver.press(button(wizard, 'Finish'));
    await window.getByRole('row', { name: 'WEB1' }).first().waitFor();
    await open('Add Host...');
    await connect(driver, wizard, 'WEB1');
    await expectWizardBlocked(wizard, 'WEB1 is already a host in the NLB cluster.');
    await connect(driver, wizard, '10.1.0.52');
    await clickNext(driver, wizard);
    await checkDuplicatePriority(driver, wizard);
    await driver.press(button(wizard, 'Finish'));
    await window.getByRole('row', { name: 'WEB2' }).first().waitFor();
    await window.getByRole('menuitem', { name: 'Cluster', exact: true }).click();
    await driver.page
      .getByRole('menuitem', { name: 'New...' })
      .filter({ hasText: 'supports only one NLB cluster' })
      .waitFor({ timeout: 15_000 });
    await driver.page.keyboard.press('Escape');
    expect(await listSubmittedCommands(page)).toEqual(expectedCommands);
    expect(pageProblems(page)).toEqual([]);
  });
});

const web = { from: 80, to: 80, protocol: 'tcp', filtering: 'multiple', affinity: 'single' } as const;
const expectedCommands = [
  {
    type: 'createNlbCluster',
    name: 'mail.corp.example',
    address: '10.1.0.50',
    mask: '255.255.0.0',
    mode: 'unicast',
    rules: [web],
    node: 'WEB1',
    adapter: 'nic1',
    priority: 1,
    initialState: 'started',
  },
  { type: 'addNlbHost', node: 'WEB2', adapter: 'nic1', priority: 2, initialState: 'started' },
];

async function enterClusterParameters(driver: UiDriver, wizard: Locator): Promise<void> {
  await driver.fillAddress(wizard, 'IP address', '10.1.0.50');
  await driver.fillAddress(wizard, 'Subnet mask', '255.255.0.0');
  await driver.fill(field(wizard, 'Full Internet name'), 'mail.corp.example');
}

async function connect(driver: UiDriver, wizard: Locator, host: string): Promise<void> {
  await driver.fill(field(wizard, 'Host'), host);
  await driver.press(button(wizard, 'Connect'));
}

/** Each host must have a unique priority (B-11). */
async function checkDuplicatePriority(driver: UiDriver, wizard: Locator): Promise<void> {
  const priority = wizard.getByRole('textbox', { name: /^Priority/ });
  await driver.fill(priority, '1');
  await driver.page.keyboard.press('Tab');
  await expectWizardBlocked(
    wizard,
    'Priority 1 is already assigned to another host. Each host must have a unique priority.',
  );
  await driver.fill(priority, '2');
  await driver.page.keyboard.press('Tab');
}

/** Adds a rule for port 80, makes the default rule invalid (B-16) and removes it. */
async function replacePortRule(driver: UiDriver, wizard: Locator): Promise<void> {
  const rules = wizard.getByRole('grid', { name: 'Port rules' });
  const rule = driver.page.getByRole('dialog', { name: 'Add/Edit Port Rule' });
  await checkScreen(driver, 'nlb port rules');
  await driver.press(button(wizard, 'Add...'));
  await checkScreen(driver, 'nlb port rule');
  await driver.press(button(rule, 'OK'));
  await expectWizardBlocked(wizard, 'Two port rules overlap');
  await driver.selectRow(rules, '0');
  await driver.press(button(wizard, 'Edit...'));
  for (const name of ['From', 'To']) await driver.fill(field(rule, name), '90');
  await driver.press(rule.getByRole('radio', { name: 'UDP' }));
  await driver.choose(rule.getByRole('button', { name: /Affinity/ }), 'None');
  await driver.press(button(rule, 'OK'));
  await expectWizardBlocked(wizard, /Without affinity, fragments of a UDP datagram/);
  await driver.selectRow(rules, '90');
  await driver.press(button(wizard, 'Remove'));
}

async function connectFirstHost(driver: UiDriver, wizard: Locator): Promise<void> {
  const interfaces = wizard.getByRole('grid', { name: /^Interfaces available for configuring a cluster/ });
  await connect(driver, wizard, 'NOBODY');
  await wizard.getByText('The specified host cannot be reached.').waitFor();
  await connect(driver, wizard, 'WEB1');
  await driver.selectRow(interfaces, 'Local Area Connection 2');
  await expectWizardBlocked(wizard, /does not have a static IP address/);
  await driver.selectRow(interfaces, '10.1.0.51');
  await checkScreen(driver, 'nlb connect');
}
