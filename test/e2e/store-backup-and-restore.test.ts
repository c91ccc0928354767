import { expect, inject, it } from 'vitest';
import { minutes, ms } from '#kernel';
import { instantiateLevel, type Session } from '#session';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { correctReportFor } from '../support/cases.ts';
import { mailboxStore } from '../support/database-lab.ts';
import {
  corruptDatabaseSession,
  openRestoreDialog,
  selectionRow,
  skipAheadUntil,
  startBackupUtility,
} from '../support/screens/backup-sessions.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { exportRun, importRun, openGamePage } from '../support/screens/game-page.ts';

const server = { node: 'NODE1', server: 'EVS1' } as const;

async function openNode1(session: Session): Promise<DesktopDriver> {
  const page = await openGamePage(await workerBrowser(), inject('baseUrl'));
  await importRun(page, session);
  const driver = new DesktopDriver(page);
  await driver.openScreen('NODE1');
  return driver;
}

async function listCommandsSince({ page }: DesktopDriver, initial: Session) {
  const { log } = await exportRun(page);
  return log.slice(initial.log().length).map(({ command }) => command);
}

it('restores the damaged store in level 45 through the consoles and finishes at par (D-36, D-40)', async () => {
  const session = corruptDatabaseSession('damaged');
  // Each run also has a redundancy problem, which is unrelated to the restore.
  for (const { command } of instantiateLevel(session.level, session.seed).reference)
    if (command.type === 'connectCable' || command.type === 'setResourceProperties')
      expect(session.submit(command).ok).toBe(true);
  // A trainee needs time to read the event logs first.
  session.advanceTo(ms(minutes(7)));
  const driver = await openNode1(session);
  const { page } = driver;
  await startBackupUtility(driver);
  await driver.press('Advanced Mode');
  const dialog = await openRestoreDialog(driver, mailboxStore.store);
  await dialog.getByRole('alert').getByText('can be overwritten by a restore').waitFor();

  await driver.start('All Programs', 'Microsoft Exchange', 'Exchange System Manager');
  const tree = page.getByRole('treegrid', { name: 'Organization' });
  await driver.openContextMenu(tree.getByRole('row', { name: mailboxStore.store }).first());
  await driver.pick('Properties');
  await driver.tab('Database');
  await page.getByText('This database can be overwritten by a restore', { exact: true }).click();
  await driver.press('OK');

  await driver.press('Backup Utility');
  await dialog.getByRole('alert').waitFor({ state: 'detached' });
  await driver.fill('Temporary location for log and patch files:', 'S:\\Temp');
  await dialog.getByText('Last Restore Set', { exact: true }).click();
  await dialog.getByText('Mount Database After Restore').click();
  await dialog.getByRole('button', { name: 'OK' }).click();
  const report = page.getByRole('dialog', { name: 'Restore Report' });
  await skipAheadUntil(driver, report);
  expect(await report.textContent()).toMatch(/EVS1\\First Storage Group\\.*\d+ logs were replayed.*Mounted/);
  await report.getByRole('button', { name: 'Close', exact: true }).last().click();

  await driver.tab('Backup');
  await selectionRow(driver, 'Microsoft Information Store').click();
  await driver.press('Start Backup');
  await skipAheadUntil(driver, page.getByRole('dialog', { name: 'Backup Report' }).getByText('Completed'));

  const { component, cause } = correctReportFor(session);
  await driver.press('Close incident…');
  await page.getByLabel('Faulty component').selectOption(component);
  await page.getByLabel('Root cause').selectOption(cause);
  await driver.press('Submit report');
  await page.getByRole('link', { name: 'View debrief' }).click();
  await page.getByText('Your downtime did not exceed par').waitFor();
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});

it('schedules, edits and deletes a backup, and cancels one of two running backups (D-11, D-15)', async () => {
  const session = corruptDatabaseSession('bad-page');
  session.submit({
    type: 'backUpStores',
    ...server,
    backupType: 'copy',
    storageGroups: ['First Storage Group'],
  });
  const driver = await openNode1(session);
  const { page } = driver;
  await startBackupUtility(driver);
  const activity = page.getByRole('list', { name: 'Backup and restore activity' });
  await activity.getByText('Backing up EVS1 on NODE1').waitFor();
  await driver.tab('Backup');
  await selectionRow(driver, 'Microsoft Information Store').click();
  await page.getByRole('alert').getByText('is already active').waitFor();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Space');
  await selectionRow(driver, 'EVS1 (partially selected)').waitFor();

  await driver.press('Schedule...');
  await page.keyboard.type('Noon');
  await driver.fill('Start time:', '25:00');
  await page.getByRole('alert').getByText('25:00').first().waitFor();
  await driver.fill('Start time:', '12:00');
  await page.keyboard.press('Enter');
  await driver.row('Noon').dblclick();
  await page.getByText('Run on whichever node hosts the server').click();
  await driver.press('OK');
  await driver.row('Noon').getByText('Owner node').click();
  await page.keyboard.press('Delete');
  await driver.press('Yes');
  await driver.row('Noon').waitFor({ state: 'detached' });

  await driver.tab('Backup');
  await driver.press('Start Backup');
  await driver.press('Cancel');
  await driver.press('Yes');
  const report = page.getByRole('dialog', { name: 'Backup Report' });
  await report.getByText('The backup was interrupted').waitFor();
  expect(await report.textContent()).not.toContain('First Storage Group');
  await page.keyboard.press('Escape');
  await report.waitFor({ state: 'detached' });
  expect(await activity.getByRole('listitem').count()).toBe(1);

  const selection = {
    ...server,
    backupType: 'normal',
    media: 'Tape',
    storageGroups: ['Second Storage Group'],
  };
  const schedule = { type: 'scheduleBackup', ...selection, name: 'Noon', time: '12:00' };
  expect(await listCommandsSince(driver, session)).toEqual([
    { ...schedule, followsServer: false },
    { ...schedule, followsServer: true },
    { type: 'deleteBackupSchedule', ...server, name: 'Noon' },
    { type: 'backUpStores', ...selection },
    { type: 'cancelBackup', node: 'NODE1', job: expect.stringMatching(/^job:/) },
  ]);
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});
