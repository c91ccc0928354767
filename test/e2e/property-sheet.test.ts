import { expect, it } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { exportRun, importRun } from '../support/screens/game-page.ts';
import { sessionNearEvent } from '../support/screens/session-fixtures.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';
import { openClusterAdministrator } from '../support/screens/tours/cluster.ts';

it('a property sheet shows a corrected number before saving it, and keeps the focus after Apply', async () => {
  const page = await sharedDesktopPage();
  const session = sessionNearEvent('fault.struck', -1000);
  await importRun(page, session);
  const driver = new DesktopDriver(page);
  await driver.openScreen('NODE2');
  await openClusterAdministrator(driver);
  const tree = page.getByRole('treegrid', { name: 'Cluster tree' });
  await tree.getByRole('row', { name: 'EVS1', exact: true }).first().click();
  await driver.pick('File', 'Properties');
  await driver.tab('Failover');
  const sheet = page.getByRole('dialog', { name: 'EVS1 Properties' });
  const threshold = sheet.getByRole('textbox', { name: 'Threshold' });
  for (const [typed, corrected] of [
    ['', await threshold.inputValue()],
    ['123456', '9999'],
  ] as const) {
    await threshold.fill(typed);
    await threshold.press('Enter');
    expect(await threshold.inputValue()).toBe(corrected);
  }
  await sheet.getByText('The maximum is 9999.').waitFor();
  await sheet.getByRole('button', { name: 'Apply' }).press('Enter');
  await page.keyboard.press('Escape');
  await sheet.waitFor({ state: 'detached' });
  await driver.pick('File', 'Exit');
  await tree.waitFor({ state: 'detached' });
  expect((await exportRun(page)).log.slice(session.log().length)).toMatchObject([
    { command: { group: 'EVS1', failoverThreshold: 9999 } },
  ]);
  expect(pageProblems(page)).toEqual([]);
});
