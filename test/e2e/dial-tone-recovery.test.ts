import { expect, inject, it } from 'vitest';
import { minutes, ms } from '#kernel';
import { createSession } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import { runAtPrompt } from '../support/play/prompt.ts';
import { completedObjective } from '../support/play/ui-steps.ts';
import {
  openRestoreDialog,
  selectionRow,
  skipAheadUntil,
  startBackupUtility,
} from '../support/screens/backup-sessions.ts';
import { importRun, openGamePage } from '../support/screens/game-page.ts';
import { SystemManagerDriver } from '../support/screens/system-manager-driver.ts';

const STORE = 'Mailbox Store (EVS1)';
const GROUP = 'Recovery Storage Group';
const level = getBuiltInLevel('44-dial-tone-recovery');

/** Types the `md` and `move` commands exactly as an objective's last hint gives them. */
async function moveFilesAsHinted(driver: SystemManagerDriver, objective: string): Promise<void> {
  const steps = level.texts.en?.objectives[objective]?.hints.flat() ?? [];
  const lines = steps.flatMap((step) => /(?:md|move) S:.*$/.exec(step) ?? []);
  expect(lines).not.toEqual([]);
  const minimize = driver.page.getByRole('button', { name: /^Minimize/ });
  while ((await minimize.count()) > 0) await minimize.last().dispatchEvent('click');
  await runAtPrompt(
    createPointerDriver(driver.page),
    'NODE1',
    lines.map((line) => [line, line.startsWith('md') ? line : '2 file(s) moved'] as const),
  );
}

async function restoreIntoRecoveryGroup(driver: SystemManagerDriver): Promise<void> {
  const { page } = driver;
  await driver.command(driver.treeRow('EVS1').first(), 'New', `${GROUP}...`);
  await driver.fill('Transaction log location', 'S:\\RSG');
  await driver.fill('System path location', 'S:\\RSG');
  await driver.press('OK');
  await driver.command(driver.treeRow(GROUP), 'Add Database to Recover...');
  await driver.press('OK');
  await startBackupUtility(driver);
  await driver.press('Advanced Mode');
  const dialog = await openRestoreDialog(driver, STORE);
  await driver.fill('Temporary location for log and patch files:', 'S:\\Restore');
  for (const option of ['Last Restore Set', 'Mount Database After Restore'])
    await dialog.getByText(option, { exact: true }).click();
  await driver.press('OK');
  const report = page.getByRole('dialog', { name: 'Restore Report' });
  await skipAheadUntil(driver, report);
  await report.getByRole('button', { name: 'Close', exact: true }).last().click();
}

async function confirmCommand(driver: SystemManagerDriver, index: number, command: string): Promise<void> {
  await driver.command(driver.treeRow(STORE).nth(index), command);
  await driver.press('Yes');
}

async function allowOverwrite(driver: SystemManagerDriver, index: number): Promise<void> {
  await driver.command(driver.treeRow(STORE).nth(index), 'Properties');
  await driver.tab('Database');
  await driver.page.getByText('This database can be overwritten by a restore', { exact: true }).click();
  await driver.press('OK');
}

it('completes level 44 at par by following its hints (D-60 to D-63)', async () => {
  const session = createSession({ level, seed: 1 });
  session.advanceTo(ms(minutes(5)));
  const page = await openGamePage(await workerBrowser(), inject('baseUrl'));
  await importRun(page, session);
  const driver = new SystemManagerDriver(page);
  await driver.openScreen('NODE1');

  await moveFilesAsHinted(driver, 'dial-tone');
  await driver.open();
  await confirmCommand(driver, 0, 'Mount Store');
  await restoreIntoRecoveryGroup(driver);

  await driver.press('Exchange System Manager');
  for (const index of [1, 0]) await allowOverwrite(driver, index);
  for (const index of [1, 0]) await confirmCommand(driver, index, 'Dismount Store');
  await moveFilesAsHinted(driver, 'mail');
  await driver.press('Exchange System Manager');
  for (const index of [0, 1]) await driver.command(driver.treeRow(STORE).nth(index), 'Mount Store');
  await driver.command(driver.treeRow(STORE).nth(1), 'Recover Mailbox Data...');
  await driver.next('Recover Mailbox Data');
  await driver.next('Task in Progress');
  await skipAheadUntil(driver, page.getByText('The mailbox data was merged'));
  await driver.press('Finish');

  for (const command of ['Dismount Store', 'Delete']) await confirmCommand(driver, 1, command);
  await driver.command(driver.treeRow(GROUP), 'Delete');
  await driver.press('Yes');
  await completedObjective(createPointerDriver(page), 'Delete the recovery storage group').waitFor();
  await driver.press('Backup Utility');
  await driver.tab('Backup');
  await selectionRow(driver, 'EVS1').click();
  await driver.press('Start Backup');
  const debrief = page.getByRole('link', { name: 'View debrief' });
  await skipAheadUntil(driver, debrief);
  await debrief.click();
  await page.getByText('Your downtime did not exceed par').waitFor();
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});
