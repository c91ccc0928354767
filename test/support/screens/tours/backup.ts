import {
  corruptDatabaseSession,
  openRestoreDialog,
  selectionRow,
  skipAheadUntil,
  startBackupUtility,
} from '../backup-sessions.ts';
import { recoverySessionBeforeCommand } from '../session-fixtures.ts';
import { desktopTour, type ScreenTour } from './tour.ts';

/** Boots a server with no operating system from CD and starts Automated System Recovery. */
const recovering = desktopTour(
  'Automated System Recovery',
  () => recoverySessionBeforeCommand('restoreNode'),
  'NODE1',
  async (driver, check) => {
    const { page } = driver;
    await page.getByText('Operating system not found').waitFor();
    await check('no operating system');
    await driver.press('ENTER=Boot from CD');
    await check('setup welcome');
    await driver.press('ENTER=Set up Windows');
    await check('setup, clean installation');
    await driver.press('F3=Back');
    await page.keyboard.press('F2');
    await page.getByRole('radio', { name: /NODE1|Tape/ }).waitFor();
    await check('setup, floppy');
    await page.getByRole('radio', { name: /NODE1|Tape/ }).check();
    await page.keyboard.press('Enter');
    await page.getByText('Select the backup').waitFor();
    await page.getByRole('radio', { name: /NODE1|Tape/ }).check();
    await check('setup, backup media');
    await page.keyboard.press('Enter');
    await page.getByRole('progressbar', { name: 'Progress' }).waitFor();
    await check('recovery in progress');
  },
);

/** Backs up a server that has a bad page, and schedules a backup (D-10, D-14). */
const backingUpStores = desktopTour(
  'Backup of Exchange stores',
  () => corruptDatabaseSession('bad-page'),
  'NODE1',
  async (driver, check) => {
    const { page } = driver;
    await startBackupUtility(driver);
    await driver.press('Advanced Mode');
    await driver.tab('Backup');
    await selectionRow(driver, 'First Storage Group').click();
    await check('backup tab, stores');
    await driver.press('Schedule...');
    await driver.fill('Job name:', 'Weekend');
    await page.getByText('Monday', { exact: true }).last().click();
    await check('scheduled job options');
    await driver.tab('Backup Details');
    await check('scheduled job details');
    await driver.press('OK');
    await driver.row('Weekend').click();
    await check('schedule jobs');
    await driver.tab('Backup');
    await driver.press('Start Backup');
    await page.getByText('Elapsed time').waitFor();
    await check('store backup progress');
    await skipAheadUntil(driver, page.getByRole('dialog', { name: 'Backup Report' }));
    await check('store backup report');
  },
);

/** Restores a store while a recovery storage group exists (D-35, D-54). */
const restoringStore = desktopTour(
  'Restore of an Exchange store',
  () => corruptDatabaseSession('recovery-group'),
  'NODE1',
  async (driver, check) => {
    const { page } = driver;
    await startBackupUtility(driver);
    await driver.press('Advanced Mode');
    const dialog = await openRestoreDialog(driver, 'Public Folder Store (EVS1)');
    await dialog.getByRole('alert').waitFor();
    await check('restoring database store, rejected');
    await driver.press('Cancel');
    await openRestoreDialog(driver, 'Mailbox Store (EVS1)');
    await driver.press('OK');
    await page.getByText('Elapsed time').waitFor();
    await driver.press('Close');
    await driver.press('Details...');
    await skipAheadUntil(driver, page.getByText('restored to the recovery storage group'));
    await check('store restore report');
  },
);

export const backupTours: readonly ScreenTour[] = [backingUpStores, restoringStore, recovering];
