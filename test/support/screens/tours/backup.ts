import { skipAhead } from '../../play/controls.ts';
import {
  corruptDatabaseSession,
  openRestoreDialog,
  selectionRow,
  skipAheadUntil,
  startBackupUtility,
} from '../backup-sessions.ts';
import { recoverySessionBeforeCommand } from '../session-fixtures.ts';
import { desktopTour, type ScreenTour } from './tour.ts';

const ASR = 'Automated System Recovery Wizard';

/** Runs Backup from the welcome page to the prompt to label the floppy disk. */
const backingUp = desktopTour(
  'Backup',
  () => recoverySessionBeforeCommand('backUpNode'),
  'NODE1',
  async (driver, check) => {
    const { page } = driver;
    await driver.press('Start');
    await driver.pick('All Programs', 'Accessories', 'System Tools', 'Backup');
    await page.getByRole('heading', { name: /Welcome to the Backup/ }).waitFor();
    await check('backup wizard');
    await driver.next('What to Back Up');
    await check('what to back up');
    await driver.press('< Back');
    await driver.press('Advanced Mode');
    await page.getByRole('button', { name: ASR }).waitFor();
    await check('backup, welcome');
    await driver.press(ASR);
    await page.getByRole('heading', { name: /Welcome to the Automated/ }).waitFor();
    await driver.next('Backup Destination');
    await page.getByText('File', { exact: true }).click();
    await page.getByText('you will also lose the backup').waitFor();
    await check('asr destination, on the system disk');
    await page.getByText('Tape', { exact: true }).click();
    await driver.next('Completing');
    await driver.press('Finish');
    await page.getByRole('progressbar', { name: 'Progress' }).waitFor();
    await check('backup progress');
    await skipAhead(page);
    await page.getByText('insert a blank').waitFor();
    await driver.press('Cancel');
    await driver.press('OK');
    await page.getByRole('menuitem', { name: 'Tools' }).click();
    await page.getByRole('menuitem', { name: 'Re-create an ASR Floppy...' }).click();
    await page.getByText('ASR backups without a floppy disk').waitFor();
    await check('re-create the floppy');
    await driver.press('OK');
    await page.getByText('Remove the floppy').waitFor();
    await driver.press('OK');
    await driver.tab('Restore and Manage Media');
    await page.getByText('Tape', { exact: true }).last().click();
    await check('backup, restore and manage media');
  },
);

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

export const backupTours: readonly ScreenTour[] = [backingUp, backingUpStores, restoringStore, recovering];
