import { expect, inject, it } from 'vitest';
import { minutes } from '#kernel';
import { createSession } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { findSeedWithVariant } from '../support/cases.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import { rowWithText, type UiDriver } from '../support/play/ui-driver.ts';
import {
  answerMessageBox,
  button,
  clickNext,
  completedObjective,
  fastForwardUntil,
  offlineResourceRow,
  openConsole,
  selectSpeed,
  skipAheadUntil,
  windowByTitle,
} from '../support/play/ui-steps.ts';
import { selectionRow, startBackupUtility } from '../support/screens/backup-sessions.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { exportRun, importRun, openGamePage } from '../support/screens/game-page.ts';

const level = getBuiltInLevel('46-roll-out-service-pack');

/** Takes a normal backup of all stores from the visible desktop. */
async function backUp(driver: UiDriver): Promise<void> {
  const desktop = new DesktopDriver(driver.page);
  await startBackupUtility(desktop);
  await desktop.press('Advanced Mode');
  await desktop.tab('Backup');
  await selectionRow(desktop, 'Microsoft Information Store').click();
  await desktop.press('Start Backup');
  const report = driver.page.getByRole('dialog', { name: 'Backup Report' });
  await skipAheadUntil(driver, report.getByText('Completed'));
  await button(report, 'Close').last().click();
}

/** Runs the service pack wizard on a node until Setup has started. */
async function startSetup(driver: UiDriver, node: string): Promise<void> {
  await driver.openScreen(node);
  const setup = await openConsole(driver, node, ['Exchange CD', 'Exchange Service Pack Setup']);
  await setup.getByText(/Installed: .*Service Pack 1/).waitFor();
  for (let page = 0; page < 4; page++) await clickNext(driver, setup);
  await setup.getByRole('progressbar').first().waitFor();
}

/** Opens Cluster Administrator on a node and selects the EVS1 group. */
async function openGroup(driver: UiDriver, node: string) {
  await driver.openScreen(node);
  const opening = await openConsole(driver, node, ['Administrative Tools', 'Cluster Administrator']);
  await driver.press(button(opening, 'OK'));
  const window = windowByTitle(driver, 'Cluster Administrator - [MAILCLUS]');
  const tree = window.getByRole('treegrid', { name: 'Cluster tree' });
  await driver.selectRow(tree, 'EVS1');
  return { window, tree, list: window.getByRole('grid').last() };
}

it('rolls out Service Pack 2 in level 46 through the consoles and finishes at par (Y-7 to Y-14)', {
  timeout: 240_000,
}, async () => {
  const page = await openGamePage(await workerBrowser(), inject('baseUrl'));
  const session = createSession({ level, seed: findSeedWithVariant(level, 'node1-active') });
  // Each run also has a missing cable, which is unrelated to the rollout.
  for (const { command } of session.level.reference)
    if (command.type === 'connectCable') expect(session.submit(command).ok).toBe(true);
  await importRun(page, session);
  const driver = createPointerDriver(page);
  const skip = button(page, 'Skip ahead until done');
  const finishWork = async () => {
    await skip.waitFor();
    await skipAheadUntil(driver, page.locator('body').filter({ hasNot: skip }));
  };
  await driver.openScreen('NODE1');
  await backUp(driver);

  await startSetup(driver, 'NODE2');
  await finishWork();
  const first = await openGroup(driver, 'NODE1');
  await driver.selectRow(first.tree, 'MAILCLUS');
  await fastForwardUntil(driver, rowWithText(first.list, 'NODE2').getByText('Up', { exact: true }));
  await driver.selectRow(first.tree, 'EVS1');
  await driver.command(first.window, first.tree, 'EVS1', ['Take Offline']);
  // At a higher speed, a slow browser would add downtime.
  await selectSpeed(driver, '10×');
  for (const resource of ['Disk S:', 'Disk L:', 'EVS1 IP Address'])
    await offlineResourceRow(first.list, resource).waitFor();
  await selectSpeed(driver, 'Pause');
  await driver.command(first.window, first.tree, 'EVS1', ['Move Group', 'NODE2']);
  await rowWithText(first.list, 'Disk S:').filter({ hasText: 'NODE2' }).waitFor();
  await driver.command(first.window, first.list, 'EVS1 System Attendant', [
    'Upgrade Exchange Virtual Server',
  ]);
  await answerMessageBox(driver, first.window, 'Yes');
  await driver.command(first.window, first.tree, 'EVS1', ['Bring Online']);
  await fastForwardUntil(driver, completedObjective(driver, 'Upgrade EVS1 and bring it online'));

  await startSetup(driver, 'NODE1');
  await finishWork();
  await fastForwardUntil(driver, completedObjective(driver, 'Restore redundancy'));
  const second = await openGroup(driver, 'NODE2');
  await driver.command(second.window, second.tree, 'EVS1', ['Move Group', 'NODE1']);
  await fastForwardUntil(driver, completedObjective(driver, 'Verify that EVS1 runs on NODE1'));
  await backUp(driver);

  const { log } = await exportRun(page);
  expect(log.map(({ command }) => command.type)).toEqual([
    'connectCable',
    'backUpStores',
    'installExchangeServicePack',
    'offlineGroup',
    'moveGroup',
    'upgradeVirtualServer',
    'onlineGroup',
    'installExchangeServicePack',
    'moveGroup',
    'backUpStores',
  ]);
  const debrief = page.getByRole('link', { name: 'View debrief' });
  await driver.press(page.locator('.top-next'));
  await fastForwardUntil(driver, debrief);
  await debrief.click();
  await page.getByText('Your downtime did not exceed par').waitFor();
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});

it('is guided by the coach through the upgrade of EVS1 and Setup on the second node', async () => {
  const session = createSession({ level, seed: findSeedWithVariant(level, 'node1-updated') });
  for (const { command } of session.level.reference)
    if (command.type === 'connectCable') session.submit(command);
  session.submit({ type: 'backUpStores', node: 'NODE1', server: 'EVS1', backupType: 'normal' });
  session.advanceTo(minutes(30));
  const page = await openGamePage(await workerBrowser(), inject('baseUrl'));
  await importRun(page, session);
  await button(page, '☰ Menu').click();
  await button(page, 'Turn on coach').click();
  const show = button(page.getByRole('region', { name: 'Coach' }), 'Show me');
  const setup = page.getByRole('dialog', { name: 'Exchange Service Pack Setup' });
  await expect
    .poll(
      async () => {
        if (await setup.getByRole('progressbar').first().isVisible()) return 'started';
        // The button disappears while the coach waits for the simulation.
        await show.click({ timeout: 500 }).catch(() => {});
        return page.getByRole('region', { name: 'Coach' }).textContent();
      },
      { interval: 300, timeout: 90_000 },
    )
    .toBe('started');
  expect((await exportRun(page)).log.slice(2).map(({ command }) => command)).toMatchObject([
    { type: 'offlineGroup', group: 'EVS1' },
    { type: 'moveGroup', group: 'EVS1', to: 'NODE1' },
    { type: 'upgradeVirtualServer', resource: 'EVS1 System Attendant' },
    { type: 'onlineGroup', group: 'EVS1' },
    { type: 'installExchangeServicePack', node: 'NODE2', pack: 2 },
  ]);
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});
