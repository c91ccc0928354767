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
    await driver.tab('Backup');
    await check('backup tab');
    await driver.tab('Welcome');
    await driver.press(ASR);
    await page.getByRole('heading', { name: /Welcome to the Automated/ }).waitFor();
    await driver.next('Backup Destination');
    await page.getByText('File', { exact: true }).click();
    await page.getByText('you will also lose the backup').waitFor();
    await check('asr destination, on the system disk');
    await page.getByText('Tape', { exact: true }).click();
    await driver.next('Completing');
    await check('asr completing');
    await driver.press('Finish');
    await page.getByRole('progressbar', { name: 'Progress' }).waitFor();
    await check('backup progress');
    await driver.press('Skip ahead until done');
    await page.getByText('insert a blank').waitFor();
    await driver.press('Cancel');
    await driver.press('OK');
    await page.getByRole('menuitem', { name: 'Tools' }).click();
    await page.getByRole('menuitem', { name: 'Re-create an ASR Floppy...' }).click();
    await page.getByText('ASR backups without a floppy disk').waitFor();
    await check('re-create the floppy');
    await driver.press('OK');
    await page.getByText('Remove the floppy').waitFor();
    await check('label the floppy');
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

export const backupTours: readonly ScreenTour[] = [backingUp, recovering];
