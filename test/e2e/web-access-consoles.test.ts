import type { Locator } from 'playwright-core';
import { expect, it } from 'vitest';
import { createTemplateSession } from '../../src/app/sandbox/templates/template-level.ts';
import { pageProblems } from '../support/browser.ts';
import { createKeyboardDriver } from '../support/play/keyboard-driver.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import type { UiDriver } from '../support/play/ui-driver.ts';
import { answerMessageBox, button, openConsole } from '../support/play/ui-steps.ts';
import { exportRun, importRun } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';
import { listSubmittedCommands, mountServerScreen } from '../support/server-screen/mount.ts';

const OWA_NAME = 'webmail.corp.example';

const expectCleanScreen = async ({ page }: UiDriver, name: string) =>
  expect(await findScreenProblems(page, name, '.kvm-panel')).toEqual([]);

/** Adds a host header by keyboard, after two invalid attempts, and saves the open property sheet. */
async function addHostHeader({ page }: UiDriver, window: Locator): Promise<void> {
  const keys = createKeyboardDriver(page);
  await keys.press(button(window, 'Advanced...'));
  const advanced = window.getByRole('dialog', { name: 'Advanced' });
  await keys.press(button(advanced, 'Add...'));
  const enter = async (name: string) => {
    await keys.fill(window.getByRole('textbox', { name: /^Host header value/ }), name);
    await page.keyboard.press('Enter');
  };
  await enter(`http://${OWA_NAME}`);
  await window.getByText('is not a valid host header').waitFor();
  await enter('evs1');
  await window.getByText('is already in the list').waitFor();
  await enter(OWA_NAME);
  await advanced.getByRole('option', { name: OWA_NAME }).waitFor();
  await expectCleanScreen(keys, 'host headers');
  await keys.press(button(advanced, 'OK'));
  await advanced.waitFor({ state: 'detached' });
  await keys.press(button(window, 'OK'));
}

async function editInIisManager(driver: UiDriver): Promise<void> {
  await driver.menu(button(driver.page, 'Start'), [
    'Administrative Tools',
    'Internet Information Services (IIS) Manager',
  ]);
  const iis = driver.page.locator('.kvm-panel');
  const sites = iis.getByRole('grid', { name: 'Web sites on NODE1' });
  await driver.openRow(sites, 'EVS1');
  await addHostHeader(driver, iis);
  await sites.getByText(`EVS1, ${OWA_NAME}`).waitFor();
  await expectCleanScreen(driver, 'IIS Manager');
  await driver.openRow(sites, 'Default Web Site (Stopped)');
  await driver.press(button(iis, 'Server Certificate...'));
  await driver.press(button(iis, 'Yes'));
  await iis.getByText('NODE1: certificate installed').waitFor();
  await expectCleanScreen(driver, 'Directory Security');
  await driver.press(button(iis, 'OK'));
}

async function editInSystemManager(driver: UiDriver): Promise<void> {
  const path = ['All Programs', 'Microsoft Exchange', 'Exchange System Manager'];
  await driver.menu(button(driver.page, 'Start'), path);
  const manager = driver.page.locator('.kvm-panel');
  const tree = manager.getByRole('treegrid', { name: 'Organization' });
  await driver.selectRow(tree, 'Protocols');
  await driver.page.keyboard.press('ArrowRight');
  await driver.selectRow(tree, 'HTTP');
  await driver.page.keyboard.press('ArrowRight');
  await driver.command(manager, tree, 'Exchange Virtual Server', ['Properties']);
  await driver.press(manager.getByRole('tab', { name: 'Settings' }));
  await driver.press(manager.getByRole('checkbox', { name: 'Enable Forms Based Authentication' }));
  await manager.getByText('connect to the back-end server without SSL').filter({ visible: true }).waitFor();
  await driver.press(manager.getByRole('tab', { name: 'General' }));
  await addHostHeader(driver, manager);
  // Collapse the virtual server, so that only the front-end server's folders are listed.
  await driver.selectRow(tree, 'EVS1');
  await driver.page.keyboard.press('ArrowLeft');
  await driver.selectRow(tree, 'WEB2');
  await driver.page.keyboard.press('ArrowLeft');
  for (const folder of ['Protocols', 'HTTP']) {
    await driver.selectRow(tree, folder);
    await driver.page.keyboard.press('ArrowRight');
  }
  await driver.command(manager, tree, 'Exchange Virtual Server', ['Properties']);
  await driver.press(manager.getByRole('checkbox', { name: 'Enable Forms Based Authentication' }));
  await expectCleanScreen(driver, 'front-end logon');
  await driver.press(button(manager, 'OK'));
}

async function repairNetwork(driver: UiDriver): Promise<void> {
  const window = await openConsole(driver, 'NODE1', ['Administrative Tools', 'Switch and Router']);
  await window.getByText('The switch is flooding').waitFor();
  await expectCleanScreen(driver, 'NLB ports');
  await driver.press(window.getByRole('radio', { name: 'Dedicated VLAN' }));
  await driver.press(button(window, 'Apply'));
  await window.getByText('The switch is not flooding').waitFor();
  await driver.press(window.getByRole('tab', { name: 'ARP table' }));
  await window.getByText('Incomplete').waitFor();
  await expectCleanScreen(driver, 'ARP table');
  await driver.press(button(window, 'Add Static Entry'));
  await window.getByText('The entry matches').waitFor();
}

async function changeOperationMode(driver: UiDriver): Promise<void> {
  const window = await openConsole(driver, 'NODE1', [
    'Administrative Tools',
    'Network Load Balancing Manager',
  ]);
  await driver.menu(window.getByRole('menuitem', { name: 'Cluster', exact: true }), ['Cluster Properties']);
  const macAddress = window.getByRole('textbox', { name: /^Network address/ });
  expect(await macAddress.inputValue()).toMatch(/^03-bf-/);
  await driver.press(window.getByRole('radio', { name: 'Unicast' }));
  await window.getByText("changes the cluster's MAC address").waitFor();
  expect(await macAddress.inputValue()).toMatch(/^02-bf-/);
  await expectCleanScreen(driver, 'NLB operation mode');
  await driver.press(button(window, 'OK'));
}

it('finds, stops and repairs a hung front-end server (F2-60)', async () => {
  const session = createTemplateSession('nlb');
  session.submit(
    { type: 'injectFault', fault: 'webHang', target: { kind: 'node', node: 'WEB2' } },
    'instructor',
  );
  const page = await mountServerScreen(session, 'WEB2');
  const driver = createPointerDriver(page);
  const nlb = await openConsole(driver, 'WEB2', ['Administrative Tools', 'Network Load Balancing Manager']);
  const hosts = nlb.getByRole('grid', { name: 'Hosts' });
  // The context menu must apply to the clicked host, even if a different one is selected.
  await driver.selectRow(hosts, 'WEB1');
  await driver.command(nlb, hosts, 'WEB2', ['Control Host', 'Stop']);
  await driver.menu(button(page, 'Start'), [
    'Administrative Tools',
    'Internet Information Services (IIS) Manager',
  ]);
  const iis = page.locator('.kvm-panel');
  const sites = iis.getByRole('grid', { name: 'Web sites on WEB2' });
  await driver.openRow(sites, 'Default Web Site');
  await iis.getByText('The request timed out').waitFor();
  await answerMessageBox(driver, iis, 'OK');
  await driver.command(iis, sites, 'Default Web Site', ['Restart IIS...']);
  await driver.press(button(iis, 'Yes'));
  await answerMessageBox(driver, iis, 'OK');
  await driver.openRow(sites, 'Default Web Site');
  await iis.getByText('The Inbox opens').waitFor();
  await answerMessageBox(driver, iis, 'OK');
  expect(await listSubmittedCommands(page)).toEqual([
    { type: 'controlNlbHost', node: 'WEB2', action: 'stop' },
    { type: 'restartIis', node: 'WEB2' },
  ]);
  expect(pageProblems(page)).toEqual([]);
});

it('repairs host headers, switch flooding and the ARP entry in the consoles (F2-41, F2-57, F2-58)', async () => {
  const session = createTemplateSession('nlb');
  for (const fault of ['newOwaName', 'multicastArp', 'switchFlooding'] as const)
    session.submit({ type: 'injectFault', fault, target: { kind: 'cluster' } }, 'instructor');
  const page = await sharedDesktopPage();
  await importRun(page, session);
  const driver = createPointerDriver(page);
  await driver.openScreen('NODE1');
  await editInIisManager(driver);
  await page.getByText(`Users browse to ${OWA_NAME}.`).waitFor({ state: 'attached' });
  await page.getByText('From other networks: unavailable').waitFor({ state: 'attached' });
  await editInSystemManager(driver);
  await repairNetwork(driver);
  await changeOperationMode(driver);
  const { log } = await exportRun(page);
  expect(log.slice(session.log().length).map(({ command }) => command)).toMatchObject([
    { type: 'setIisHostHeaders', hostHeaders: [OWA_NAME] },
    { type: 'installCertificate', node: 'NODE1' },
    { type: 'setProtocolProperties', hostHeaders: [OWA_NAME], formsAuthentication: true },
    { type: 'setProtocolProperties', server: 'WEB1', formsAuthentication: true },
    { type: 'plugNlbHosts', into: 'vlan' },
    { type: 'changeRouterArp', action: 'addStaticArp' },
    { type: 'setNlbMode', mode: 'unicast' },
  ]);
  expect(pageProblems(page)).toEqual([]);
});
