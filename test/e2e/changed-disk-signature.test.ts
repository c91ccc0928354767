import { expect, inject, it } from 'vitest';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { startVariant } from '../support/level-variants.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import { runAtPrompt } from '../support/play/prompt.ts';
import type { UiDriver } from '../support/play/ui-driver.ts';
import {
  button,
  completedObjective,
  fastForwardUntil,
  openConsole,
  windowByTitle,
} from '../support/play/ui-steps.ts';
import { exportRun, importRun, openGamePage } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

const SIGNATURE = '434B9D3F';
const SERVER_SCREEN = '.kvm-panel';

/** Reads the expected signature in event 1034. */
async function readSignature(driver: UiDriver): Promise<void> {
  const { page } = driver;
  const viewer = await openConsole(driver, 'NODE2', ['Administrative Tools', 'Event Viewer']);
  await viewer.getByRole('row').filter({ hasText: '1034' }).first().dblclick();
  await page.getByText(SIGNATURE).first().waitFor();
  expect(await findScreenProblems(page, 'event 1034', SERVER_SCREEN)).toEqual([]);
  await button(page, 'OK').click();
}

/** Gives the USB disk the first letter that Disk Management offers. */
async function freeDriveLetter(driver: UiDriver): Promise<void> {
  const { page } = driver;
  const disks = await openConsole(driver, 'NODE2', ['Administrative Tools', 'Disk Management']);
  await disks.getByText('USB DISK (S:)').last().click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Change Drive Letter/ }).click();
  expect(await findScreenProblems(page, 'USB disk with letter S', SERVER_SCREEN)).toEqual([]);
  await button(page, 'OK').click();
  await disks.getByText('USB DISK (E:)').first().waitFor();
}

it('restores the disk signature in level 48 and passes the failover test (F2-49, F2-50)', async () => {
  const page = await openGamePage(await workerBrowser(), inject('baseUrl'));
  await importRun(page, startVariant('48-shared-disk', 'signature', 'usb-disk'));
  const driver = createPointerDriver(page);
  await driver.openScreen('NODE2');
  await runAtPrompt(driver, 'NODE2', [[`dumpcfg /s ${SIGNATURE} 2`, `disk 2 is now ${SIGNATURE}`]]);
  await readSignature(driver);
  await freeDriveLetter(driver);

  const connection = await openConsole(driver, 'NODE2', ['Administrative Tools', 'Cluster Administrator']);
  await driver.press(button(connection, 'OK'));
  const admin = windowByTitle(driver, 'Cluster Administrator - [MAILCLUS]');
  const runOnGroup = (...path: readonly string[]) =>
    driver.command(admin, admin.getByRole('treegrid', { name: 'Cluster tree' }), 'EVS1', path);
  await runOnGroup('Bring Online');
  await fastForwardUntil(driver, completedObjective(driver, 'Restore redundancy'));
  await runOnGroup('Move Group', 'NODE2');
  const close = button(page, 'Close incident…');
  await fastForwardUntil(driver, close);

  await close.click();
  await page.getByLabel('Faulty component').selectOption('Disk S:');
  await page.getByLabel('Root cause').selectOption('diskSignature');
  await button(page, 'Submit report').click();
  await page.getByRole('link', { name: 'View debrief' }).waitFor();
  expect((await exportRun(page)).report).toMatchObject({ medal: 'gold', diagnosis: { grade: 'correct' } });
  await page.getByRole('link', { name: 'View debrief' }).click();
  await page
    .getByText(/The test server had written a new signature/)
    .first()
    .waitFor();
  expect(await findScreenProblems(page, 'level 48 debrief')).toEqual([]);
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});
