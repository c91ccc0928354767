import type { Locator, Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { createKeyboardDriver } from '../support/play/keyboard-driver.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import type { UiDriver } from '../support/play/ui-driver.ts';
import { button, clickNext, windowByTitle } from '../support/play/ui-steps.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { frontEndSession } from '../support/screens/session-fixtures.ts';
import { listSubmittedCommands, mountServerScreen } from '../support/server-screen/mount.ts';

const field = (within: Locator, name: string) =>
  within.getByRole('textbox', { name: new RegExp(`^${name}:*$`) });

describe('the Network Load Balancing Manager wizards', () => {
  async function begin(createDriver: (page: Page) => UiDriver) {
    const page = await mountServerScreen(frontEndSession(), 'WEB1');
    const desk = new DesktopDriver(page);
    await desk.start('Administrative Tools', 'Network Load Balancing Manager');
    const driver = createDriver(page);
    const window = windowByTitle(driver, 'Network Load Balancing Manager');
    const wizard = window.getByRole('dialog', { name: /^(New Cluster|Add Host To Cluster)$/ });
    const open = async (...path: readonly string[]) => {
      await driver.menu(window.getByRole('menuitem', { name: 'Cluster', exact: true }), path);
      await wizard.waitFor();
    };
    return { page, hands: driver, window, wizard, open };
  }

  it('keep their input across Back and Next, create a cluster and add a host, by keyboard', async () => {
    const { page, hands: driver, window, wizard, open } = await begin(createKeyboardDriver);
    await open('New...');
    await enterClusterParameters(driver, wizard);
    await clickNext(driver, wizard);
    await clickNext(driver, wizard);
    await driver.press(button(wizard, 'Add...'));
    const rule = window.getByRole('dialog', { name: 'Add/Edit Port Rule' });
    await driver.press(button(rule, 'OK'));
    await expectPageError(wizard, 'Two port rules overlap');
    await driver.selectRow(wizard.getByRole('grid', { name: 'Port rules' }), '0');
    await driver.press(button(wizard, 'Remove'));
    await clickNext(driver, wizard);
    await connect(driver, wizard, 'WEB1');
    await clickNext(driver, wizard);
    for (let back = 0; back < 4; back += 1) await driver.press(button(wizard, '< Back'));
    expect(await field(wizard, 'Full Internet name').inputValue()).toBe('mail.corp.example');
    for (let forth = 0; forth < 4; forth += 1) await clickNext(driver, wizard);
    await driver.press(button(wizard, 'Finish'));
    await window.getByRole('row', { name: 'WEB1' }).first().waitFor();
    await open('Add Host...');
    await connect(driver, wizard, 'WEB1');
    await expectPageError(wizard, 'WEB1 is already a host in the NLB cluster.');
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

  it('explain invalid input and change nothing when canceled', async () => {
    const { page, hands: driver, wizard, open } = await begin(createPointerDriver);
    await open('New...');
    await expectPageError(wizard, 'Specify the IP address.');
    await enterClusterParameters(driver, wizard);
    await driver.fill(field(wizard, 'Full Internet name'), 'mail');
    await expectPageError(wizard, /is not a fully qualified domain name/);
    await driver.fillAddress(wizard, 'IP address', '10.1.0.51');
    await expectPageError(wizard, /already in use/);
    await enterClusterParameters(driver, wizard);
    await driver.fillAddress(wizard, 'Subnet mask', '255.0.255.0');
    await expectPageError(wizard, 'The subnet mask is not valid.');
    await driver.fillAddress(wizard, 'Subnet mask', '255.255.0.0');
    await driver.fillAddress(wizard, 'IP address', '10.9.0.50');
    for (let page_ = 0; page_ < 2; page_ += 1) await clickNext(driver, wizard);
    await checkPortRuleErrors(driver, wizard);
    await clickNext(driver, wizard);
    await driver.fill(field(wizard, 'Host'), 'NOBODY');
    await driver.press(button(wizard, 'Connect'));
    await wizard.getByText('The specified host cannot be reached.').waitFor();
    await connect(driver, wizard, 'NODE1');
    await expectPageError(wizard, /is a server cluster node/);
    await connect(driver, wizard, 'WEB1');
    await expectPageError(wizard, /is not on the same subnet as the cluster IP address 10\.9\.0\.50/);
    await driver.selectRow(wizard.getByRole('grid', { name: /^Interfaces/ }), 'Local Area Connection 2');
    await expectPageError(wizard, /does not have a static IP address/);
    await driver.press(button(wizard, 'Cancel'));
    await wizard.waitFor({ state: 'hidden' });
    expect(await listSubmittedCommands(page)).toEqual([]);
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

/** Asserts that the page shows the error and that Next or Finish is disabled. */
async function expectPageError(wizard: Locator, why: string | RegExp): Promise<void> {
  await wizard.getByText(why).first().waitFor();
  for (const name of ['Next >', 'Finish']) {
    const forward = button(wizard, name);
    if (await forward.isVisible()) expect(await forward.isDisabled()).toBe(true);
  }
}

/** Checks the errors for a reversed port range and for UDP without affinity (B-14, B-16). */
async function checkPortRuleErrors(driver: UiDriver, wizard: Locator): Promise<void> {
  const rules = wizard.getByRole('grid', { name: 'Port rules' });
  const rule = driver.page.getByRole('dialog', { name: 'Add/Edit Port Rule' });
  const port = (name: string) => rule.getByRole('textbox', { name, exact: true });
  const edit = async (change: () => Promise<void>) => {
    await rules.getByRole('row').nth(1).click();
    await driver.press(button(wizard, 'Edit...'));
    await change();
    await driver.press(button(rule, 'OK'));
  };
  await edit(async () => {
    await driver.fill(port('From'), '90');
    await driver.fill(port('To'), '80');
  });
  await expectPageError(wizard, /The end port cannot be lower than the start port/);
  await edit(async () => {
    await driver.fill(port('To'), '90');
    await driver.press(rule.getByRole('radio', { name: 'UDP' }));
    await driver.choose(rule.getByRole('button', { name: /Affinity/ }), 'None');
  });
  await expectPageError(wizard, /Without affinity, fragments of a UDP datagram/);
  await edit(() => driver.choose(rule.getByRole('button', { name: /Affinity/ }), 'Single'));
}

/** Each host must have a unique priority (B-11). */
async function checkDuplicatePriority(driver: UiDriver, wizard: Locator): Promise<void> {
  const priority = wizard.getByRole('textbox', { name: /^Priority/ });
  await driver.fill(priority, '1');
  await driver.page.keyboard.press('Tab');
  await expectPageError(
    wizard,
    'Priority 1 is already assigned to another host. Each host must have a unique priority.',
  );
  await driver.fill(priority, '2');
  await driver.page.keyboard.press('Tab');
}
