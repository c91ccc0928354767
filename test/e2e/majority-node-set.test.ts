import { describe, expect, inject, it } from 'vitest';
import { pageProblems, VIEWPORTS } from '../support/browser.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import {
  answerMessageBox,
  button,
  clickNext,
  completedObjective,
  fastForwardUntil,
  offlineResourceRow,
  onlineResourceRow,
  openConsole,
  skipUntil,
} from '../support/play/ui-steps.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';

/** Plays level 13 from the course map until the former quorum disk fails. */
describe('a majority node set', () => {
  it('is configured in Cluster Administrator and survives the disk failure without downtime (T-3, Q-5)', async () => {
    const page = await sharedDesktopPage();
    await page.setViewportSize(VIEWPORTS.phone);
    const driver = createPointerDriver(page);
    // A link to a module opens it and scrolls to it.
    await page.goto(`${inject('baseUrl')}#/course/quorum`);
    const row = page.getByRole('button', { name: 'Module 6: Quorum', expanded: true });
    await row.and(page.locator(':focus')).waitFor();
    expect((await row.boundingBox())?.y).toBeLessThan(100);
    await page.setViewportSize(VIEWPORTS.laptop);
    await driver.press(page.getByRole('link', { name: 'Majority node set across two sites' }));
    await driver.press(
      page.getByRole('link', { name: 'Enter the rack room' }).or(button(page, 'Enter the rack room')),
    );

    await driver.openScreen('NODE1');
    const window = await openConsole(driver, 'NODE1', ['Administrative Tools', 'Cluster Administrator']);
    await driver.press(button(window.getByRole('dialog', { name: 'Open Connection to Cluster' }), 'OK'));
    const tree = window.getByRole('treegrid', { name: 'Cluster tree' });
    await driver.command(window, tree, 'Cluster Group', ['New', 'Resource']);
    const wizard = window.getByRole('dialog', { name: 'New Resource' });
    await driver.fill(wizard.getByRole('textbox', { name: 'Name', exact: true }), 'Votes');
    await driver.choose(wizard.getByRole('button', { name: /Resource type/ }), 'Majority Node Set');
    await clickNext(driver, wizard);
    await clickNext(driver, wizard);
    await driver.press(button(wizard, 'Finish'));
    await answerMessageBox(driver, window, 'OK');
    await driver.selectRow(tree, 'Cluster Group');
    const list = window.getByRole('grid');
    await driver.command(window, list, 'Votes', ['Bring Online']);
    await fastForwardUntil(driver, onlineResourceRow(window, 'Votes'));

    await driver.command(window, tree, 'MAILCLUS', ['Properties']);
    const sheet = window.getByRole('dialog', { name: /MAILCLUS/ });
    await driver.press(sheet.getByRole('tab', { name: 'Quorum' }));
    await driver.choose(sheet.getByRole('button', { name: /Quorum resource/ }), 'Votes');
    await driver.press(button(sheet, 'OK'));
    await sheet.waitFor({ state: 'hidden' });

    // Delete the disk resource, or its failure would affect the whole group.
    await driver.selectRow(tree, 'Cluster Group');
    await driver.command(window, list, 'Disk Q:', ['Take Offline']);
    await fastForwardUntil(driver, offlineResourceRow(list, 'Disk Q:'));
    await driver.command(window, list, 'Disk Q:', ['Delete']);
    await answerMessageBox(driver, window, 'Yes');

    const done = completedObjective(driver, 'Survive the failure of the quorum disk');
    await skipUntil(driver, done);
    const lost = page.locator('.top-value').filter({ has: page.getByText('Downtime', { exact: true }) });
    expect(await lost.textContent()).toMatch(/\D0 user-min$/);
    expect(pageProblems(page)).toEqual([]);
  });
});
