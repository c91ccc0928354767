import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import type { Session } from '#session';
import { pageProblems } from '../support/browser.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import { skipUntil } from '../support/play/ui-steps.ts';
import { checkScreen } from '../support/play/wizards.ts';
import {
  lostDatabaseSession,
  restoredToRecoveryGroupSession,
  smallStore,
} from '../support/screens/recovery-sessions.ts';
import { SystemManagerDriver } from '../support/screens/system-manager-driver.ts';
import { listSubmittedCommands, mountServerScreen } from '../support/server-screen/mount.ts';

const { node, store } = smallStore;

/** Performs the steps in System Manager and returns the commands that they submitted. */
async function play(session: Session, steps: (driver: SystemManagerDriver, page: Page) => Promise<void>) {
  const page = await mountServerScreen(session, node);
  const driver = new SystemManagerDriver(page);
  await driver.open();
  await steps(driver, page);
  expect(pageProblems(page)).toEqual([]);
  return listSubmittedCommands(page);
}

async function mergeAndCleanUp(driver: SystemManagerDriver, page: Page): Promise<void> {
  const recovered = driver.treeRow(store).nth(1);
  await driver.command(recovered, 'Recover Mailbox Data...');
  await driver.press('Cancel');
  await driver.showMailboxes(recovered);
  await driver.press('Recover Mailbox Data...');
  await driver.next('Recover Mailbox Data');
  await checkScreen(driver, 'recover mailbox data, destination');
  await driver.next('Task in Progress');
  await checkScreen(driver, 'recover mailbox data, progress');
  await skipUntil(createPointerDriver(page), page.getByText('The mailbox data was merged'));
  await driver.press('Finish');
  for (const command of ['Dismount Store', 'Delete']) {
    await driver.command(recovered, command);
    await driver.press('Yes');
  }
  await driver.command(driver.treeRow('Recovery Storage Group'), 'Delete');
  await driver.press('Yes');
  await driver.treeRow('Recovery Storage Group').waitFor({ state: 'detached' });
  await driver.showMailboxes(driver.treeRow(store));
  await page.getByText(/^2,\d{3} MB$/).waitFor();
  expect(await page.getByText('The mailboxes are nearly empty.').count()).toBe(0);
}

describe('store and storage group properties', () => {
  it('save the overwrite and circular logging settings', async () => {
    const submitted = await play(lostDatabaseSession(), async (driver, page) => {
      await driver.command(driver.treeRow(store), 'Properties');
      await driver.tab('Database');
      expect(await page.getByLabel('Time of last full backup').inputValue()).toMatch(/ 09:\d\d:\d\d$/);
      await page.getByRole('checkbox', { name: 'can be overwritten by a restore' }).press('Space');
      await driver.press('OK');
      await driver.command(driver.treeRow('First Storage Group').last(), 'Properties');
      await page.getByRole('checkbox', { name: 'Enable circular logging' }).press('Space');
      await page.getByText('only to the time of its last full backup').waitFor();
      await driver.press('OK');
    });
    expect(submitted).toMatchObject([
      { type: 'setStoreProperties', store, canBeOverwritten: true },
      { type: 'setStorageGroupProperties', server: 'EVS2', circularLogging: true },
    ]);
  });
});

describe('a recovery storage group', () => {
  it('refills dial-tone mailboxes and can then be deleted', async () => {
    const recovery = await play(restoredToRecoveryGroupSession(), mergeAndCleanUp);
    expect(recovery.map(({ type }) => type)).toEqual([
      'recoverMailboxData',
      'dismountStore',
      'deleteStore',
      'deleteStorageGroup',
    ]);
  });
});
