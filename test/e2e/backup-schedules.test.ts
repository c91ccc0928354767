import { expect, it } from 'vitest';
import type { Session } from '#session';
import { pageProblems } from '../support/browser.ts';
import {
  corruptDatabaseSession,
  selectionRow,
  startBackupUtility,
} from '../support/screens/backup-sessions.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { exportRun, importRun } from '../support/screens/game-page.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';

const server = { node: 'NODE1', server: 'EVS1' } as const;

async function openNode1(session: Session): Promise<DesktopDriver> {
  const page = await sharedDesktopPage();
  await importRun(page, session);
  const driver = new DesktopDriver(page);
  await driver.openScreen('NODE1');
  return driver;
}

async function listCommandsSince({ page }: DesktopDriver, initial: Session) {
  const { log } = await exportRun(page);
  return log.slice(initial.log().length).map(({ command }) => command);
}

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
});
