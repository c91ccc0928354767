import { expect, it } from 'vitest';
import { createSession } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { pageProblems } from '../support/browser.ts';
import { waitForRacksOrList } from '../support/play/controls.ts';
import { createKeyboardDriver } from '../support/play/keyboard-driver.ts';
import type { UiDriver } from '../support/play/ui-driver.ts';
import {
  answerMessageBox,
  button,
  completedObjective,
  desktopOf,
  openConsole,
  skipUntil,
  windowByTitle,
} from '../support/play/ui-steps.ts';
import { importRun } from '../support/screens/game-page.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';

const STORE = 'Mailbox Store (EVS1)';
const GROUP = 'Recovery Storage Group';
const MANAGER = 'Exchange System Manager';
const level = getBuiltInLevel('42-set-up-backups');

const dialog = ({ page }: UiDriver, name: string | RegExp) => page.getByRole('dialog', { name }).last();

/** Switches to the other of the two open windows with F6. */
async function switchTo(driver: UiDriver, title: string): Promise<void> {
  // A dialog that has just closed returns the focus to its window a frame later.
  await driver.page.locator('.c-window:focus-within').waitFor();
  await driver.page.keyboard.press('F6');
  await windowByTitle(driver, title).and(driver.page.locator(':focus-within')).waitFor();
}

async function awaitReport(driver: UiDriver, title: string): Promise<void> {
  await skipUntil(driver, dialog(driver, title));
  await driver.press(button(dialog(driver, title), 'Close').last());
  await dialog(driver, title).waitFor({ state: 'detached' });
}

async function backUpAndSchedule(driver: UiDriver): Promise<void> {
  const { page } = driver;
  await driver.menu(button(desktopOf(driver, 'NODE1'), 'Start'), [
    'All Programs',
    'Accessories',
    'System Tools',
    'Backup',
  ]);
  await driver.press(button(page, 'Advanced Mode'));
  await driver.press(page.getByRole('tab', { name: 'Backup', exact: true }));
  const items = page.getByRole('treegrid', { name: 'Select the items to back up' });
  await driver.selectRow(items, 'Microsoft Information Store');
  await page.keyboard.press('Space');
  await driver.press(button(page, 'Start Backup'));
  await awaitReport(driver, 'Backup Report');
  await driver.press(button(page, 'Schedule...'));
  await driver.fill(page.getByLabel('Job name:'), 'Nightly');
  await driver.fill(page.getByLabel('Start time:'), '22:00');
  await driver.press(page.getByRole('checkbox', { name: 'Run on whichever node hosts the server' }));
  await driver.press(button(page, 'OK'));
}

async function startRestore(driver: UiDriver): Promise<void> {
  const { page } = driver;
  await switchTo(driver, 'Backup Utility');
  await driver.press(page.getByRole('tab', { name: 'Restore and Manage Media' }));
  await driver.selectRow(page.getByRole('grid', { name: 'Stores in the selected backup' }), STORE);
  await driver.press(button(page, 'Start Restore'));
  const form = dialog(driver, 'Restoring Database Store');
  await driver.fill(form.getByLabel('Temporary location for log and patch files:'), 'S:\\Temp');
  for (const name of ['Last Restore Set', 'Mount Database After Restore'])
    await driver.press(form.getByRole('checkbox', { name }));
  await driver.press(button(form, 'OK'));
}

async function runCommand(driver: UiDriver, row: string, ...path: readonly string[]): Promise<void> {
  const manager = windowByTitle(driver, MANAGER);
  await driver.command(manager, manager.getByRole('treegrid', { name: 'Organization' }), row, path);
}

/** The restored copy has the same name as the original, so it is selected as the first row of its group. */
async function confirmOnCopy(driver: UiDriver, command: string): Promise<void> {
  const { page } = driver;
  const manager = windowByTitle(driver, MANAGER);
  await driver.selectRow(manager.getByRole('treegrid', { name: 'Organization' }), GROUP);
  for (const key of ['ArrowDown', 'Shift+F10']) await page.keyboard.press(key);
  const item = page.getByRole('menuitem', { name: command, exact: true });
  await item.waitFor();
  await page.keyboard.type(command.slice(0, 3));
  await item.and(page.locator(':focus')).waitFor();
  await page.keyboard.press('Enter');
  await answerMessageBox(driver, manager, 'Yes');
}

async function testRestore(driver: UiDriver): Promise<void> {
  const manager = await openConsole(driver, 'NODE1', ['All Programs', 'Microsoft Exchange', MANAGER]);
  await runCommand(driver, 'EVS1', 'New', `${GROUP}...`);
  await driver.press(button(manager, 'OK'));
  await runCommand(driver, GROUP, 'Add Database to Recover...');
  await driver.press(button(manager, 'OK'));
  await startRestore(driver);
  await awaitReport(driver, 'Restore Report');
  await switchTo(driver, MANAGER);
  for (const command of ['Dismount Store', 'Delete']) await confirmOnCopy(driver, command);
  await runCommand(driver, GROUP, 'Delete');
  await answerMessageBox(driver, manager, 'Yes');
}

it('completes level 42 at par by keyboard alone (D-21, D-40, D-50)', async () => {
  const page = await sharedDesktopPage();
  await importRun(page, createSession({ level, seed: 1 }));
  await waitForRacksOrList(page);
  const driver = createKeyboardDriver(page);
  await driver.openScreen('NODE1');
  await backUpAndSchedule(driver);
  await testRestore(driver);
  await completedObjective(driver, level.texts.en?.objectives['test-restore']?.title ?? '').waitFor();

  await skipUntil(driver, page.getByText(/Access to EVS1 lost|Petra Lang/));
  await runCommand(driver, STORE, 'Properties');
  await driver.press(page.getByRole('tab', { name: 'Database' }));
  await driver.press(page.getByRole('checkbox', { name: 'This database can be overwritten by a restore' }));
  await driver.press(button(page, 'OK'));
  await startRestore(driver);
  const debrief = page.getByRole('link', { name: 'View debrief' });
  await skipUntil(driver, debrief);
  await driver.press(debrief);
  await page.getByText('Your downtime did not exceed par').waitFor();
  const blockedScene = /\/scene[^/]*\.js$|^console: Failed to load resource: net::ERR_FAILED$/;
  expect(pageProblems(page).filter((problem) => !blockedScene.test(problem))).toEqual([]);
});
