import type { Page } from 'playwright-core';
import { expect, inject, it } from 'vitest';
import { newPage, pageProblems, VIEWPORTS, workerBrowser } from '../support/browser.ts';
import { chooseFrom, openWiringList, setSpeed, skipAhead } from '../support/play/controls.ts';
import { SERVICE_ACCOUNT_PASSWORD } from '../support/play/prepare-nodes.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { importRun, openGamePage, waitForPendingWrites } from '../support/screens/game-page.ts';
import { sessionBeforeCommand } from '../support/screens/session-fixtures.ts';

const open = async (levelId: string) =>
  openGamePage(await workerBrowser(), inject('baseUrl'), `#/play/${levelId}?seed=1`);

async function reload(page: Page): Promise<void> {
  await waitForPendingWrites(page);
  await page.reload();
  await page.locator('.play .top').waitFor();
}

/** Leaves the New Group wizard on the second page on NODE1. */
async function startWizard(): Promise<DesktopDriver> {
  const driver = new DesktopDriver(await open('04-first-virtual-server'));
  await driver.openScreen('NODE1');
  await driver.start('Administrative Tools', 'Cluster Administrator');
  await driver.press('OK');
  await driver.pick('File', 'New', 'Group');
  await driver.fill('Name', 'Unsaved');
  await driver.next('Preferred Owners');
  return driver;
}

async function expectEmptyDesktop(driver: DesktopDriver): Promise<void> {
  await driver.openScreen('NODE1');
  await driver.page.getByRole('button', { name: 'Start', exact: true }).waitFor();
  expect(await driver.page.locator('.c-window').filter({ visible: true }).count()).toBe(0);
}

it('a reload keeps the screen, the windows of every server, and a wizard’s page and entries', async () => {
  const driver = await startWizard();
  const { page } = driver;
  await driver.openScreen('NODE2');
  await driver.start('Administrative Tools', 'Event Viewer');
  const viewer = page.getByRole('region', { name: 'NODE2', exact: true }).getByRole('dialog');
  // The second reload must keep the windows of NODE1, which have not been shown since the first.
  for (let count = 0; count < 2; count += 1) {
    await viewer.waitFor();
    await reload(page);
  }
  await viewer.waitFor();
  await driver.openScreen('NODE1');
  await page.getByRole('heading', { name: 'Preferred Owners' }).waitFor();
  await driver.press('< Back');
  const name = page.getByRole('textbox', { name: 'Name' });
  expect(await name.inputValue()).toBe('Unsaved');
  expect(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toContain('Unsaved');
  await driver.press('Cancel');
  await driver.pick('File', 'New', 'Group');
  expect(await name.inputValue()).toBe('');
  expect(pageProblems(page)).toEqual([]);
});

it('the cluster wizard continues after a reload on its sixth page and while it creates the cluster', async () => {
  const page = await openGamePage(await workerBrowser(), inject('baseUrl'));
  await importRun(
    page,
    sessionBeforeCommand(({ type }) => type === 'createCluster'),
  );
  const driver = new DesktopDriver(page);
  await driver.openScreen('NODE1');
  await driver.start('Administrative Tools', 'Cluster Administrator');
  await driver.press('OK');
  await driver.press('Next >');
  await driver.fill('Cluster name', 'MAILCLUS');
  for (let count = 0; count < 3; count += 1) await driver.press('Next >');
  await driver.fillAddress('IP address', '10.1.0.30');
  await driver.press('Next >');
  await driver.fill('User name', 'svc-cluster');
  await driver.fill('Password', SERVICE_ACCOUNT_PASSWORD);
  await reload(page);
  expect(await page.getByRole('textbox', { name: 'User name' }).inputValue()).toBe('svc-cluster');
  await driver.next(/^Proposed/);
  await driver.next(/^Creating/);
  await reload(page);
  await driver.fastForwardUntil(page.getByText('Done. Click Next to continue.'));
  await driver.next(/^Completing/);
  await driver.press('Finish');
  await page.getByRole('treegrid').getByRole('row', { name: 'MAILCLUS' }).waitFor();
  expect(pageProblems(page)).toEqual([]);
});

it('a wizard in Failover Cluster Manager keeps its page', async () => {
  const driver = new DesktopDriver(await open('70-patch-with-a-drain'));
  const { page } = driver;
  await page.locator('.screen-button').last().click();
  await page
    .getByText(/^Configure Role/)
    .last()
    .click();
  await driver.next(/^Select Role/);
  await reload(page);
  await page.getByRole('heading', { name: /^Select Role/ }).waitFor();
  expect(pageProblems(page)).toEqual([]);
});

const staleCases: Readonly<Record<string, (driver: DesktopDriver) => Promise<void>>> = {
  async 'a restart of the level'(driver) {
    await chooseFrom(driver.page, 'game', /^Restart/);
    await driver.page.getByRole('button', { name: /^Restart/ }).click();
    await driver.page.locator('.wiring-panel').waitFor({ state: 'detached' });
  },
  async 'an undo'(driver) {
    await driver.press('Press the power button on NODE2');
    await driver.page.locator('.top-undo').click();
  },
  async 'a restart of their server'({ page }) {
    const pressPower = () => page.getByRole('button', { name: 'Press the power button on NODE1' }).click();
    const finishWork = async () => {
      await page.locator('.side-jobs').waitFor();
      await page.locator('.side-jobs').waitFor({ state: 'detached' });
    };
    for (let count = 0; count < 2; count += 1) await Promise.all([finishWork(), pressPower()]);
  },
};

it.each(Object.entries(staleCases))('restored windows do not outlast %s', async (_name, act) => {
  const driver = await startWizard();
  await openWiringList(driver.page);
  await reload(driver.page);
  await driver.page.locator('.wiring-panel').waitFor();
  await act(driver);
  await expectEmptyDesktop(driver);
});

it('the Pager tab of a phone counts the unread messages, also after a reload', async () => {
  const page = await newPage(await workerBrowser(), { viewport: VIEWPORTS.phone });
  await page.goto(`${inject('baseUrl')}#/play/75-one-technician?seed=1`);
  const tab = (name: RegExp) => page.locator('.tabs').getByRole('button', { name });
  await tab(/^Pager/).waitFor();
  await skipAhead(page);
  await tab(/^Pager \(\d+ unread messages?\)/).click();
  await tab(/^Wiring/).click();
  await tab(/^Pager$/).waitFor();
  await setSpeed(page, 'Pause');
  // Time that passes without an action is saved after a second.
  await page.waitForTimeout(1500);
  await reload(page);
  await page.locator('.wiring-panel').waitFor();
  await page.locator('.pager-message').first().waitFor({ state: 'attached' });
  expect(await page.locator('.tab-count').count()).toBe(0);
});
