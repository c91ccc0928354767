import type { Page } from 'playwright-core';
import { expect, inject, it, onTestFinished } from 'vitest';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { startVariant } from '../support/level-variants.ts';
import { chooseFrom } from '../support/play/controls.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import {
  blockRackScene,
  exportRun,
  importRun,
  importText,
  waitForPendingWrites,
} from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedDesktopPage, sharedGamePage } from '../support/screens/shared-page.ts';

it('a Server Core node opens in PowerShell, which completes, waits for and pins a cmdlet', async () => {
  const page = await sharedDesktopPage();
  await importRun(page, startVariant('71-failed-witness'));
  const driver = new DesktopDriver(page);
  await driver.openScreen('NODE1');
  expect(await page.getByRole('region', { name: 'Evidence' }).count()).toBe(0);
  const input = page.getByLabel(/^Command line on NODE1/);
  const output = page.getByRole('log', { name: 'Command output' });
  const enter = async (text: string) => {
    await input.pressSequentially(text);
    await input.press('Enter');
  };
  await enter('cluadmin');
  await output.getByText('Server Core has no Failover Cluster Manager').waitFor();
  expect(await page.locator('.kvm').getByRole('button').allTextContents()).toEqual(['Help']);

  await input.fill('test-c');
  await input.press('Tab');
  await enter('; Suspend-ClusterNode NODE2');
  await page.getByRole('progressbar', { name: 'Program progress' }).waitFor();
  await driver.fastForwardUntil(output.getByText(/NODE2 +Paused/));
  expect(await output.textContent()).toMatch(/WARNING: .*witness/i);
  await page.locator('.kvm').getByRole('button', { name: /^Pin/ }).click();
  expect(await findScreenProblems(page, 'powershell', '.kvm-panel')).toEqual([]);

  await enter('exit');
  await expect.poll(() => output.textContent()).not.toContain('WARNING');
  expect((await exportRun(page)).log.map(({ command }) => command)).toMatchObject([
    { type: 'validateCluster', nodes: ['NODE1', 'NODE2'] },
    { type: 'pauseNode', node: 'NODE2' },
    { type: 'pinEvidence', id: expect.stringMatching(/^Test-Cluster\./) },
  ]);
  expect(pageProblems(page)).toEqual([]);
});

it('runs an edited script, whose sleep starts the clock, until Ctrl+C or a reload stops it', async () => {
  const page = await sharedGamePage();
  await importRun(page, startVariant('70-patch-with-a-drain'));
  await new DesktopDriver(page).openScreen('NODE1');
  const input = page.getByLabel(/^Command line on NODE1/);
  const output = page.getByRole('log', { name: 'Command output' });
  await input.fill('notepad C:\\wait.ps1');
  await input.press('Enter');
  await page
    .getByLabel(/^Notepad/)
    .fill('Start-Sleep 5\n"Nodes: " + (Get-ClusterNode).Count\nwhile ($true) {}');
  expect(await findScreenProblems(page, 'script editor', '.kvm-panel')).toEqual([]);
  await page.getByLabel(/^Notepad/).press('Control+s');
  await input.fill('C:\\wait.ps1');
  await input.press('Enter');
  await output.getByText('Nodes: 2').waitFor();
  await input.press('Control+c');
  await output.getByText('^C').waitFor();
  expect(await input.isEditable()).toBe(true);

  await input.fill('$node = Get-ClusterNode NODE2; Start-Sleep 9999');
  await input.press('Enter');
  await waitForPendingWrites(page);
  await page.reload();
  await new DesktopDriver(page).openScreen('NODE1');
  await output.getByText('Reloading the page stopped the script').waitFor();
  await input.fill('"State: " + $node.State');
  await input.press('Enter');
  await output.getByText('State: Up').waitFor();
  expect(pageProblems(page)).toEqual([]);
});

it('a level’s script can be corrected, and the correction survives a reload', async () => {
  const page = await sharedGamePage();
  await importRun(page, startVariant('74-patch-script', 'no-wait'));
  const editor = page.getByLabel(/^Notepad/);
  const enter = async (line: string) => {
    await new DesktopDriver(page).openScreen('MGMT1');
    await page.getByLabel(/^Command line on MGMT1/).fill(line);
    await page.keyboard.press('Enter');
  };
  await enter('notepad C:\\Scripts\\Update-Nodes.ps1');
  await editor.fill((await editor.inputValue()).replace('-Drain', '-Drain -Wait'));
  await editor.press('Control+s');
  await waitForPendingWrites(page);
  await page.reload();
  await enter('C:\\Scripts\\Update-Nodes.ps1');
  await page
    .getByRole('log', { name: 'Command output' })
    .getByText(/^Suspend-ClusterNode : .*FS1/)
    .waitFor();
  expect((await exportRun(page)).log.map(({ command }) => command.type)).toEqual(['drainNode']);
  expect(pageProblems(page)).toEqual([]);
});

it('selecting a node focuses its command line, and Shift+Tab returns to the screen buttons', async () => {
  const page = await sharedDesktopPage();
  await importRun(page, startVariant('68-validate-and-create'));
  const driver = new DesktopDriver(page);
  const focused = page.locator(':focus');
  const waitForFocus = (node: string) => page.getByLabel(`Command line on ${node}`).and(focused).waitFor();
  for (const node of ['NODE1', 'NODE2', 'NODE1', 'NODE1']) {
    await driver.openScreen(node);
    await waitForFocus(node);
  }
  await page.getByRole('button', { name: 'Rack', exact: true }).click();
  await driver.openScreen('NODE1');
  await waitForFocus('NODE1');

  for (let presses = 0; (await focused.getAttribute('aria-label')) !== 'NODE2 screen'; presses += 1) {
    expect(presses).toBeLessThan(8);
    await page.keyboard.press('Shift+Tab');
  }
  await page.keyboard.press('Enter');
  await waitForFocus('NODE2');
  await page.keyboard.type('ipconfig\n');
  await page.getByText('IPv4 Address').first().waitFor();
  expect(pageProblems(page)).toEqual([]);
});

it('the coach leads to the command line, and Undo releases a waiting cmdlet', async () => {
  const page = await sharedGamePage();
  await importRun(page, startVariant('70-patch-with-a-drain'));
  // The coach follows the tool that was opened last.
  await page.getByRole('button', { name: 'NODE1 screen' }).click();
  await chooseFrom(page, 'help', 'Guide me');
  await page.locator('.coach-bubble').getByRole('button', { name: 'Show me' }).click();
  const input = page.getByLabel('Command line on NODE2');
  await input.blur();
  await page.keyboard.press('F9');
  await page.keyboard.type('Test-Cluster NODE1, NODE2\n');
  await page.getByRole('progressbar', { name: 'Program progress' }).waitFor();
  await page.getByRole('button', { name: /^Undo/ }).click();
  await expect.poll(() => input.isEditable()).toBe(true);
  expect(pageProblems(page)).toEqual([]);
});

it('a script and an unsaved draft survive closing the tab, and are in the exported run', async () => {
  const context = (await newPage(await workerBrowser())).context();
  onTestFinished(() => context.close());
  const openTab = async (address: string) => {
    const tab = await context.newPage();
    await blockRackScene(tab);
    await tab.goto(address);
    return tab;
  };
  const edit = async (tab: Page, path: string) => {
    await tab.getByLabel(/^Command line on NODE1/).fill(`notepad ${path}`);
    await tab.keyboard.press('Enter');
    return tab.getByLabel(/^Notepad/);
  };
  const first = await openTab(inject('baseUrl'));
  await importRun(first, startVariant('70-patch-with-a-drain'));
  await new DesktopDriver(first).openScreen('NODE1');
  await (await edit(first, 'C:\\saved.ps1')).fill('Get-ClusterNode');
  await first.keyboard.press('Control+s');
  await (await edit(first, 'C:\\draft.ps1')).pressSequentially('# unfinished');
  for (const node of ['NODE2', 'NODE1']) await new DesktopDriver(first).openScreen(node);
  expect(await first.getByLabel(/^Notepad/).inputValue()).toBe('# unfinished');
  const exported = JSON.stringify(await exportRun(first));
  await waitForPendingWrites(first);
  const address = first.url();
  await first.close();

  const expectBothScripts = async (tab: Page) => {
    await new DesktopDriver(tab).openScreen('NODE1');
    expect(await tab.getByLabel('Notepad: C:\\draft.ps1').inputValue()).toBe('# unfinished');
    await tab.getByRole('button', { name: 'Discard changes' }).click();
    expect(await (await edit(tab, 'C:\\saved.ps1')).inputValue()).toBe('Get-ClusterNode');
  };
  await expectBothScripts(await openTab(address));
  const elsewhere = await sharedGamePage();
  await importText(elsewhere, exported);
  await expectBothScripts(elsewhere);
});
