import { expect, inject, it } from 'vitest';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { startVariant } from '../support/level-variants.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import { runAtPrompt } from '../support/play/prompt.ts';
import { rowWithText, type UiDriver } from '../support/play/ui-driver.ts';
import { button, fastForwardUntil, openConsole, windowByTitle } from '../support/play/ui-steps.ts';
import { exportRun, importRun, openGamePage } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

const LEVEL = '47-failover-test';
const SERVER_SCREEN = '.kvm-panel';

/** Reads event 1207 and checks that the Computers container has no object for EVS1. */
async function diagnose(driver: UiDriver): Promise<void> {
  const { page } = driver;
  const viewer = await openConsole(driver, 'NODE2', ['Administrative Tools', 'Event Viewer']);
  await viewer.getByRole('row').filter({ hasText: '1207' }).first().dblclick();
  await button(page, 'Pin as evidence').click();
  expect(await findScreenProblems(page, 'event 1207', SERVER_SCREEN)).toEqual([]);
  await button(page, 'OK').click();

  const directory = await openConsole(driver, 'NODE2', [
    'Administrative Tools',
    'Active Directory Users and Computers',
  ]);
  await driver.selectRow(directory.getByRole('treegrid').first(), 'Computers');
  const objects = directory.getByRole('grid').last();
  await rowWithText(objects, 'NODE1').waitFor();
  expect(await rowWithText(objects, 'EVS1').count()).toBe(0);
  expect(await findScreenProblems(page, 'computers without EVS1', SERVER_SCREEN)).toEqual([]);
}

it('restores the deleted computer object in level 47 and earns gold (F2-15, O-10)', async () => {
  const session = startVariant(LEVEL, 'deleted');
  // Each run also has a missing cable, which is unrelated to the outage.
  for (const { command } of session.level.reference)
    if (command.type === 'connectCable') expect(session.submit(command).ok).toBe(true);
  const page = await openGamePage(await workerBrowser(), inject('baseUrl'));
  await importRun(page, session);
  const driver = createPointerDriver(page);
  await driver.openScreen('NODE2');
  await runAtPrompt(driver, 'NODE2', [
    ['cluster res "EVS1 Network Name" /priv', /StatusKerberos +8240/],
    ['adrestore', 'cn: EVS1'],
  ]);
  await diagnose(driver);

  await openConsole(driver, 'NODE2', ['All Programs', 'Accessories', 'Command Prompt']);
  await page.getByLabel(/^Command line on NODE2/).fill('adrestore -r EVS1');
  await page.keyboard.press('Enter');
  await page.getByLabel(/Do you want to restore this object/).fill('y');
  await page.keyboard.press('Enter');
  await page.getByRole('log', { name: 'Command output' }).getByText('EVS1 was restored.').waitFor();
  expect(await findScreenProblems(page, 'adrestore', SERVER_SCREEN)).toEqual([]);

  const opening = await openConsole(driver, 'NODE2', ['Administrative Tools', 'Cluster Administrator']);
  await driver.press(button(opening, 'OK'));
  const window = windowByTitle(driver, 'Cluster Administrator - [MAILCLUS]');
  const tree = window.getByRole('treegrid', { name: 'Cluster tree' });
  await driver.command(window, tree, 'EVS1', ['Bring Online']);
  await fastForwardUntil(driver, button(page, 'Close incident…'));

  await button(page, 'Close incident…').click();
  await page.getByLabel('Faulty component').selectOption('active-directory');
  await page.getByLabel('Root cause').selectOption('computerObject');
  await button(page, 'Submit report').click();
  const debrief = page.getByRole('link', { name: 'View debrief' });
  await debrief.waitFor();
  expect((await exportRun(page)).report).toMatchObject({ medal: 'gold', diagnosis: { grade: 'correct' } });
  await debrief.click();
  await page
    .getByText(/A cleanup script had deleted/)
    .first()
    .waitFor();
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});
