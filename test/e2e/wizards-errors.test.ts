import { describe, expect, it } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import { rowWithText, type UiDriver } from '../support/play/ui-driver.ts';
import { button, windowByTitle } from '../support/play/ui-steps.ts';
import { cancelWizard, expectWizardBlocked, goToNextPage } from '../support/play/wizards.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { degradedClusterSession } from '../support/screens/session-fixtures.ts';
import { listSubmittedCommands, mountServerScreen } from '../support/server-screen/mount.ts';

describe('Cluster Administrator dialogs and wizards in a degraded cluster', () => {
  it('explain why an evicted, stopped or disconnected node cannot be used, and change nothing', async () => {
    const session = degradedClusterSession();
    const page = await mountServerScreen(session, 'NODE1');
    const desk = new DesktopDriver(page);
    await desk.start('Administrative Tools', 'Cluster Administrator');
    const driver = createPointerDriver(page);
    await checkConnectionErrors(driver);
    await checkAddNodeErrors(driver);
    await checkMoveErrors(driver);
    expect(await listSubmittedCommands(page)).toEqual([]);
    expect(pageProblems(page)).toEqual([]);
  });
});

const ERRORS_FOUND = 'The configuration analysis found errors. Review the details.';

/**
 * Open Connection shows a specific error for each computer that cannot provide a cluster connection (C-12).
 */
async function checkConnectionErrors(driver: UiDriver): Promise<void> {
  const window = windowByTitle(driver, 'Cluster Administrator');
  const dialog = window.getByRole('dialog', { name: 'Open Connection to Cluster' });
  for (const [name, why] of [
    ['NODE2', 'The computer is not a member of a cluster.'],
    ['NODE3', 'The Cluster service is not running on that computer.'],
    ['NODE4', 'The RPC server is unavailable (1722).'],
  ] as const) {
    await driver.fill(dialog.getByRole('combobox', { name: 'Cluster or server name' }), name);
    await driver.press(button(dialog, 'OK'));
    const box = dialog.getByRole('alertdialog');
    await box.getByText(why).waitFor();
    await driver.press(button(box, 'OK'));
  }
}

/** Checks the Add Nodes Wizard with a computer that fails the configuration analysis. */
async function checkAddNodeErrors(driver: UiDriver): Promise<void> {
  const window = windowByTitle(driver, 'Cluster Administrator');
  const dialog = window.getByRole('dialog', { name: 'Open Connection to Cluster' });
  const wizard = window.getByRole('dialog', { name: 'Add Nodes Wizard' });
  await driver.choose(dialog.getByRole('button', { name: /Action/ }), 'Add nodes to cluster');
  await driver.fill(dialog.getByRole('combobox', { name: 'Cluster or server name' }), '.');
  await driver.press(button(dialog, 'OK'));
  await goToNextPage(driver, wizard, 'Select Computers');
  const computer = wizard.getByRole('combobox', { name: 'Computer name' });
  await driver.fill(computer, 'NODE2');
  await driver.press(button(wizard, 'Add'));
  await goToNextPage(driver, wizard, 'Analyzing Configuration');
  await expectWizardBlocked(wizard, ERRORS_FOUND);
  await cancelWizard(driver, wizard);
}

/** The Move Group menu explains why no other node can host the group. */
async function checkMoveErrors(driver: UiDriver): Promise<void> {
  const unconnected = windowByTitle(driver, 'Cluster Administrator');
  await driver.press(button(unconnected, 'Open Connection...'));
  await driver.press(button(unconnected.getByRole('dialog'), 'OK'));
  const window = windowByTitle(driver, 'Cluster Administrator - [MAILCLUS]');
  await rowWithText(window.getByRole('treegrid', { name: 'Cluster tree' }), 'EVS1').click({
    button: 'right',
  });
  await driver.page.getByRole('menuitem', { name: 'Move Group' }).click();
  for (const [item, why] of [
    ['Best Possible', 'No other node is currently available to host this group.'],
    ['NODE3', 'NODE3 is unavailable because it is paused or its Cluster service is not running.'],
    ['NODE4', 'NODE4 is unavailable because it is paused or its Cluster service is not running.'],
  ] as const)
    await driver.page.getByRole('menuitem', { name: item }).filter({ hasText: why }).waitFor();
  for (let menu = 0; menu < 2; menu += 1) await driver.page.keyboard.press('Escape');
}
