import type { Locator } from 'playwright-core';
import { createSession, type Session } from '#session';
import { getBuiltInLevel } from '../../levels/support.ts';
import { findSeedWithCause } from '../cases.ts';
import { skipAhead } from '../play/controls.ts';
import type { DesktopDriver } from './desktop-driver.ts';

/** Starts level 45, which has three nightly backups, with a seed that includes the given cause. */
export function corruptDatabaseSession(cause: string): Session {
  const level = getBuiltInLevel('45-corrupt-database');
  return createSession({ level, seed: findSeedWithCause(level, cause) });
}

export async function startBackupUtility(driver: DesktopDriver): Promise<void> {
  await driver.start('All Programs', 'Accessories', 'System Tools', 'Backup');
}

/** Locates a node in the topmost selection tree. */
export const selectionRow = ({ page }: DesktopDriver, name: string | RegExp): Locator =>
  page
    .getByRole('treegrid', { name: 'Select the items to back up' })
    .last()
    .getByRole('row', { name })
    .first();

/** Opens the Restoring Database Store dialog for a store in the newest backup. */
export async function openRestoreDialog(driver: DesktopDriver, store: string): Promise<Locator> {
  const { page } = driver;
  await driver.tab('Restore and Manage Media');
  await page.getByRole('grid', { name: 'Stores in the selected backup' }).getByText(store).click();
  await driver.press('Start Restore');
  const dialog = page.getByRole('dialog', { name: 'Restoring Database Store' });
  await dialog.waitFor();
  return dialog;
}

/** Skips ahead until an element appears. */
export async function skipAheadUntil({ page }: DesktopDriver, shown: Locator): Promise<void> {
  while (!(await shown.isVisible())) await skipAhead(page);
}
