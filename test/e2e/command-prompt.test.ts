import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import { pageProblems } from '../support/browser.ts';
import { startVariant } from '../support/level-variants.ts';
import { setSpeed } from '../support/play/controls.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { exportRun, importRun } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sessionBeforeCommand } from '../support/screens/session-fixtures.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';

/** The cluster exists, but Exchange is not installed yet. */
const builtCluster = () => sessionBeforeCommand(({ type }) => type === 'installExchange');

/** The commands that both the prompt and the menus must submit. */
const expectedCommands: readonly Command[] = [
  { type: 'pauseNode', node: 'NODE2' },
  { type: 'resumeNode', node: 'NODE2' },
  { type: 'moveGroup', group: 'Cluster Group', to: 'NODE2' },
];

describe('the command prompt', () => {
  async function openNodeScreen(node: string): Promise<DesktopDriver> {
    const page = await sharedDesktopPage();
    await importRun(page, builtCluster());
    const desk = new DesktopDriver(page);
    await desk.openScreen(node);
    return desk;
  }

  it('submits the same pause, resume and move commands from cluster.exe as from the menus', async () => {
    const prompt = await openNodeScreen('NODE1');
    await openPrompt(prompt);
    await type(prompt.page, 'cluster node NODE2 /pause', /NODE2 +2 Paused/);
    await type(prompt.page, 'CLUSTER NODE node2 /RESUME', /NODE2 +2 Up/);
    await type(prompt.page, 'cluster group "cluster group" /moveto:node2', /Moving resource group/);
    await setSpeed(prompt.page, '10×');
    await waitForOutput(prompt.page, /Cluster Group +NODE2 +/);
    const typed = await lastCommands(prompt.page);
    expect(typed).toEqual(expectedCommands);
    expect(pageProblems(prompt.page)).toEqual([]);

    const menus = await openNodeScreen('NODE1');
    await repeatWithMenus(menus);
    expect(await lastCommands(menus.page)).toEqual(typed);
  });

  it('supports history, Tab, Escape, Ctrl+C, cls and exit', async () => {
    const desk = await openNodeScreen('NODE1');
    const { page } = desk;
    const line = await openPrompt(desk);
    await type(page, 'hostname', /node1\n/);
    await type(page, 'ver', /5\.2\.3790/);
    const { keyboard } = page;
    await keyboard.press('ArrowUp');
    await keyboard.press('ArrowUp');
    expect(await line.inputValue()).toBe('hostname');
    await keyboard.press('ArrowDown');
    await keyboard.press('Escape');
    expect(await line.inputValue()).toBe('');
    await keyboard.type('cluster group clu');
    await keyboard.press('Tab');
    expect(await line.inputValue()).toBe('cluster group "Cluster Group"');
    await keyboard.type(' /mov');
    await keyboard.press('Tab');
    expect(await line.inputValue()).toBe('cluster group "Cluster Group" /moveto');
    await keyboard.press('Control+c');
    await waitForOutput(page, /\^C/);
    expect(await line.inputValue()).toBe('');
    await type(page, 'cluster group "Cluster Group" /moveto:NODE2 /wait', /Moving resource group/);
    await page.getByText('Press Ctrl+C to return to the prompt').waitFor();
    await keyboard.press('Control+c');
    await page.getByText('Press Ctrl+C to return to the prompt').waitFor({ state: 'detached' });
    await type(page, 'cls', null);
    expect((await logText(page)).trim()).toBe('');
    await keyboard.press('Shift+Tab');
    expect(await line.evaluate((element) => element === element.ownerDocument.activeElement)).toBe(false);
    await line.focus();
    await type(page, 'exit', null);
    await line.waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'Start', exact: true }).and(page.locator(':focus')).waitFor();
    await page.getByRole('button', { name: 'Command Prompt', exact: true }).first().press('Enter');
    await line.and(page.locator(':focus')).waitFor();
    expect(pageProblems(page)).toEqual([]);
  });

  it('browses folders, redirects output, runs diskpart and starts a console', async () => {
    const desk = await openNodeScreen('NODE1');
    const { page } = desk;
    await openPrompt(desk);
    await type(page, 'cd /d q:\\mscs && dir', /Directory of Q:\\MSCS[^$]*quolog\.log/);
    await page.getByLabel(/Q:\\MSCS>$/).waitFor();
    await type(page, 'cluster node > c:\\nodes.txt & exit', null);
    await openPrompt(desk);
    await type(page, 'dir /b & findstr NODE2 nodes.txt', /nodes\.txt\n.*NODE2 +2 Up/s);
    await type(page, 'diskpart', /DiskPart version/);
    await type(page, 'list volume', /DISKPART> list volume.*Volume 1 +Q/s);
    await type(page, 'select volume q', /Volume 1 is now/);
    await type(page, 'extend', /could not change the volume/);
    await type(page, 'detail disk', /Disk ID: [0-9A-F]{8}/);
    await page.keyboard.press('Control+c');
    await type(page, 'tasklist /svc', /clussvc\.exe +\d+ ClusSvc/);
    await type(page, 'dumpcfg & fsutil dirty query q:', /Signature: [0-9A-F]{8}.*Q: is NOT Dirty/s);
    expect(await findScreenProblems(page, 'command prompt tools', '.kvm-panel')).toEqual([]);
    await page.getByLabel(/^Command line on NODE1/).focus();
    await type(page, 'nlbmgr', /'nlbmgr' is not recognized/);
    await type(page, 'start eventvwr', null);
    await page.getByRole('dialog', { name: 'Event Viewer' }).waitFor();
    expect(pageProblems(page)).toEqual([]);
  });

  it('deletes a computer object and restores it with adrestore', async () => {
    const desk = await openNodeScreen('NODE1');
    const { page } = desk;
    await openPrompt(desk);
    const dn = '"CN=EVS9,CN=Computers,DC=corp,DC=example"';
    await type(page, `dsadd computer ${dn} && dsrm ${dn} -noprompt`, /dsrm succeeded/);
    await type(page, 'adrestore -r', /cn: EVS9/);
    await type(page, 'y', /restore this object \(y\/n\)\? y.*EVS9 was restored/s);
    await type(page, 'dsquery computer -name EVS* -o rdn', /"EVS9"/);
    expect(pageProblems(page)).toEqual([]);
  });
});

it('the command prompt shows the progress of eseutil, and Ctrl+C stops it (F2-9)', async () => {
  const page = await sharedDesktopPage();
  await importRun(page, startVariant('43-log-drive-filling-up', 'drive-full'));
  const driver = new DesktopDriver(page);
  await driver.openScreen('NODE1');
  await page.getByRole('button', { name: 'Command Prompt', exact: true }).first().dblclick();
  const input = page.getByLabel(/^Command line on NODE1/);
  const output = page.getByRole('log', { name: 'Command output' });
  const enter = async (line: string) => {
    await input.fill(line);
    await input.press('Enter');
  };
  await enter('cd /d S:\\Exchsrvr\\MDBDATA && eseutil /mh priv1.edb');
  await output.getByText('State: Clean Shutdown').waitFor();
  await enter('eseutil /p priv1.edb');
  await page.getByLabel(/Continue \(Y\/N\)\?/).waitFor();
  await enter('n');
  await enter('eseutil /k priv1.edb');
  const progress = page.getByRole('progressbar', { name: 'Program progress' });
  await driver.fastForwardUntil(progress.getByText(/^[3-9]% complete/));
  expect(await findScreenProblems(page, 'eseutil progress', '.kvm-panel')).toEqual([]);
  await input.press('Control+c');
  await output.getByText('The program was stopped').waitFor();
  expect((await exportRun(page)).log.map(({ command }) => command)).toMatchObject([
    { type: 'runDatabaseTool', tool: 'checksum' },
    { type: 'stopDatabaseTool', program: 'eseutil' },
  ]);
  expect(pageProblems(page)).toEqual([]);
});

async function openPrompt({ page }: DesktopDriver) {
  await page.getByRole('button', { name: 'Command Prompt', exact: true }).first().dblclick();
  const line = page.getByLabel(/^Command line on NODE1/);
  await line.waitFor();
  await expect
    .poll(() => line.evaluate((element) => element === element.ownerDocument.activeElement))
    .toBe(true);
  return line;
}

const logText = async (page: Page): Promise<string> =>
  (await page.getByRole('log', { name: 'Command output' }).textContent()) ?? '';

async function waitForOutput(page: Page, what: RegExp): Promise<void> {
  await expect.poll(() => logText(page), { timeout: 60_000 }).toMatch(what);
}

/** Enters a command line and waits for its output. */
async function type(page: Page, line: string, prints: RegExp | null): Promise<void> {
  await page.keyboard.insertText(line);
  await page.keyboard.press('Enter');
  if (prints !== null) await waitForOutput(page, prints);
}

/** Performs the same actions in Cluster Administrator. */
async function repeatWithMenus(desk: DesktopDriver): Promise<void> {
  const { page } = desk;
  await desk.start('Administrative Tools', 'Cluster Administrator');
  await desk.press('OK');
  const tree = page.getByRole('treegrid').first();
  const node = tree.getByRole('row', { name: /^NODE2/ }).last();
  await node.waitFor();
  await desk.openContextMenu(node);
  await desk.pick('Pause Node');
  await desk.openContextMenu(node);
  await desk.pick('Resume Node');
  const groups = tree.getByRole('row', { name: 'Groups', exact: true }).first();
  await groups.click();
  await page.keyboard.press('ArrowRight');
  await desk.openContextMenu(tree.getByRole('row', { name: 'Cluster Group' }).first());
  await desk.pick('Move Group', 'NODE2');
}

/** Returns the last three commands in the exported run. */
async function lastCommands(page: Page): Promise<readonly Command[]> {
  const save = await exportRun(page);
  return save.log.slice(-expectedCommands.length).map(({ command }) => command);
}
