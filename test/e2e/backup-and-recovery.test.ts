import { describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import { minutes, ms } from '#kernel';
import type { Session } from '#session';
import { pageProblems } from '../support/browser.ts';
import { openWiringList, skipAhead } from '../support/play/controls.ts';
import { checkScreen } from '../support/play/wizards.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { exportRun, importRun } from '../support/screens/game-page.ts';
import { recoverySessionBeforeCommand } from '../support/screens/session-fixtures.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';
import { listSubmittedCommands, mountServerScreen } from '../support/server-screen/mount.ts';

/**
 * Returns a run in which NODE1 has a failed system disk and two ASR sets: one on tape and one on that disk.
 */
function runWithTwoAsrSets(): Session {
  const session = recoverySessionBeforeCommand('writeRecoveryFloppy');
  const floppy: Command = { type: 'writeRecoveryFloppy', node: 'NODE1' };
  const backUpToFile: Command = { type: 'backUpNode', node: 'NODE1', kind: 'asr', media: 'C:\\Backup.bkf' };
  for (const [command, wait] of [
    [floppy, 1],
    [backUpToFile, 30],
    [floppy, 30],
    [{ type: 'holdPowerButton', device: 'NODE1' }, 5],
  ] as const) {
    const result = session.submit(command);
    if (!result.ok) throw new Error(`${command.type}: ${result.reason}`);
    session.advanceTo(ms(session.frame().world.now + minutes(wait)));
  }
  return session;
}

/** Returns a run in which both nodes were backed up without a floppy disk, and NODE1 has since failed. */
function sessionWithoutAsrFloppy(): Session {
  const session = recoverySessionBeforeCommand('writeRecoveryFloppy');
  session.advanceTo(ms(session.frame().world.now + minutes(90)));
  return session;
}

const ASR = 'Automated System Recovery Wizard';

async function openAdvancedMode(desk: DesktopDriver): Promise<void> {
  await desk.start('All Programs', 'Accessories', 'System Tools', 'Backup');
  await desk.page.getByRole('heading', { name: /Welcome to the Backup/ }).waitFor();
  await checkScreen(desk, 'backup wizard');
  await desk.next('What to Back Up');
  await checkScreen(desk, 'what to back up');
  await desk.press('< Back');
  await desk.press('Advanced Mode');
  await desk.page.getByRole('button', { name: ASR }).waitFor();
  await checkScreen(desk, 'backup, welcome');
}

/** Makes another backup, declines to write its floppy disk, and re-creates the disk. */
async function recreateFloppy(desk: DesktopDriver): Promise<void> {
  const { page } = desk;
  await desk.tab('Welcome');
  await desk.press(ASR);
  await desk.next('Backup Destination');
  await desk.next('Completing');
  await desk.press('Finish');
  await skipAhead(page);
  await page.getByText('insert a blank').waitFor();
  await desk.press('Cancel');
  await desk.press('OK');
  await desk.pick('Tools', 'Re-create an ASR Floppy...');
  await page.getByText('ASR backups without a floppy disk').waitFor();
  await checkScreen(desk, 're-create the floppy');
  await desk.press('OK');
  await page.getByText('Remove the floppy').waitFor();
}

describe('Automated System Recovery', () => {
  async function openNode1Screen(session: Session) {
    const page = await sharedDesktopPage();
    await importRun(page, session);
    const desk = new DesktopDriver(page);
    await desk.openScreen('NODE1');
    return { page, desk };
  }

  it('runs the preparation wizard, cancels and repeats a backup, and writes the floppy (A-1, A-5)', async () => {
    const page = await mountServerScreen(recoverySessionBeforeCommand('backUpNode'), 'NODE1');
    const desk = new DesktopDriver(page);
    await openAdvancedMode(desk);
    await desk.press(ASR);
    await page.getByRole('heading', { name: /Welcome to the Automated/ }).waitFor();
    await desk.next('Backup Destination');
    await page.getByText('File', { exact: true }).click();
    await page.getByText('you will also lose the backup').waitFor();
    await checkScreen(desk, 'asr destination, on the system disk');
    await desk.fill('Backup media or file name:', 'Backup');
    await expect.poll(() => page.getByText('The backup destination is not valid').count()).toBeGreaterThan(0);
    await desk.fill('Backup media or file name:', 'X:\\Backup.bkf');
    await expect
      .poll(() => page.getByText('the drive is not available on this computer').count())
      .toBeGreaterThan(0);
    await desk.press('< Back');
    await desk.next('Backup Destination');
    expect(await page.getByLabel('Backup media or file name:').last().inputValue()).toBe('X:\\Backup.bkf');
    await desk.press('Cancel');
    await page.getByRole('dialog', { name: /Preparation Wizard/ }).waitFor({ state: 'detached' });
    expect(await listSubmittedCommands(page)).toEqual([]);
    for (const end of ['Cancel', null]) {
      await desk.press(ASR);
      await desk.next('Backup Destination');
      await desk.next('Completing');
      await desk.press('Finish');
      await page.getByRole('progressbar', { name: 'Progress' }).waitFor();
      if (end === null) continue;
      await checkScreen(desk, 'backup progress');
      await desk.press(end);
      await page.getByText('The operation was interrupted').waitFor();
      await desk.press('Close');
    }
    await skipAhead(page);
    await page.getByText('insert a blank').waitFor();
    await desk.press('OK');
    await page.getByText('Remove the floppy disk and label it').waitFor();
    await desk.press('OK');
    await desk.tab('Restore and Manage Media');
    await page.getByText('Tape', { exact: true }).last().click();
    await checkScreen(desk, 'backup, restore and manage media');
    expect(await listSubmittedCommands(page)).toEqual([
      { type: 'backUpNode', node: 'NODE1', kind: 'asr', media: 'Tape' },
      { type: 'cancelBackup', node: 'NODE1' },
      { type: 'backUpNode', node: 'NODE1', kind: 'asr', media: 'Tape' },
      { type: 'writeRecoveryFloppy', node: 'NODE1' },
    ]);
    await recreateFloppy(desk);
    expect(pageProblems(page)).toEqual([]);
  });

  it('replaces a failed disk in the wiring list and restores the node by keyboard (A-7)', async () => {
    const { page } = await openNode1Screen(runWithTwoAsrSets());
    await openWiringList(page);
    await page.getByRole('button', { name: 'Replace system disk in NODE1' }).click();
    await page.getByRole('button', { name: 'Press the power button on NODE1' }).click();
    await page.getByRole('button', { name: 'Open the NODE1 screen' }).click();
    await page.getByText('Operating system not found').waitFor();
    await page.getByRole('button', { name: /^ENTER=Boot from CD/ }).press('Enter');
    await page.getByText('Welcome to Setup').waitFor();
    await page.keyboard.press('F2');
    await page.getByText('Insert the disk labeled').waitFor();
    // No floppy has been inserted yet.
    await page.keyboard.press('Enter');
    await page.getByText('Insert the disk labeled').waitFor();
    await page.keyboard.press('Space');
    await page.keyboard.press('F3');
    await page.getByText('Welcome to Setup').waitFor();
    await page.keyboard.press('F2');
    await page.keyboard.press('Enter');
    await page.getByText('Select the backup').waitFor();
    // The newest floppy is inserted, but its backup was on the failed disk. It does not match the other set.
    await page.keyboard.press('Space');
    await page.getByRole('alert').getByText('(C:\\Backup.bkf) cannot be read').waitFor();
    await page.keyboard.press('ArrowDown');
    await page.getByRole('alert').getByText('does not match the backup media').waitFor();
    await page.keyboard.press('Enter');
    await page.keyboard.press('F3');
    await page.getByText('Insert the disk labeled').waitFor();
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await page.getByText('Select the backup').waitFor();
    await page.getByRole('alert').waitFor({ state: 'detached' });
    await page.keyboard.press('Enter');
    await page.getByText('Preparing Automated System Recovery').waitFor();
    const { log } = await exportRun(page);
    expect(log.at(-1)?.command).toEqual({ type: 'restoreNode', node: 'NODE1', floppy: 1, media: 1 });
    expect(pageProblems(page)).toEqual([]);
  });

  it('re-creates the floppy disk of a failed node on the other node (A-2)', async () => {
    const page = await sharedDesktopPage();
    await importRun(page, sessionWithoutAsrFloppy());
    const desk = new DesktopDriver(page);
    await desk.openScreen('NODE2');
    await desk.press('Start');
    await desk.pick('All Programs', 'Accessories', 'System Tools', 'Backup');
    await desk.press('Advanced Mode');
    await page.getByRole('menuitem', { name: 'Tools' }).click();
    await page.getByRole('menuitem', { name: 'Re-create an ASR Floppy...' }).click();
    const dialog = page.getByRole('dialog', { name: 'Re-create an ASR Floppy' });
    await dialog.getByText(/^NODE1, .*\(Tape\)$/).click();
    await desk.press('OK');
    await page.getByText('Recovery Disk for NODE1').waitFor();
    await desk.press('OK');
    const { log } = await exportRun(page);
    expect(log.at(-1)?.command).toEqual({
      type: 'recreateRecoveryFloppy',
      node: 'NODE2',
      computer: 'NODE1',
      backup: 1,
    });
    expect(pageProblems(page)).toEqual([]);
  });
});
