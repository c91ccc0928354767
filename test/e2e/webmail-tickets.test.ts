import { expect, inject, it } from 'vitest';
import { minutes, ms } from '#kernel';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { startVariant } from '../support/level-variants.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import { button, fastForwardUntil, openConsole } from '../support/play/ui-steps.ts';
import { exportRun, importRun, openGamePage } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

it('adds the static ARP entry in level 50 and reports the cause (F2-57)', async () => {
  const session = startVariant('50-webmail-tickets', 'multicast', 'node1-path');
  session.advanceTo(ms(minutes(2)));
  const page = await openGamePage(await workerBrowser(), inject('baseUrl'));
  await importRun(page, session);
  await page.getByText('Webmail times out for everyone in our office.').first().waitFor();

  const driver = createPointerDriver(page);
  await driver.connect('NODE1/hba2', 'ARRAY1/b0');
  await driver.openScreen('NODE1');
  const router = await openConsole(driver, 'NODE1', ['Administrative Tools', 'Switch and Router']);
  await driver.press(router.getByRole('tab', { name: 'ARP table' }));
  await driver.press(button(router, 'Add Static Entry'));
  const close = button(page, 'Close incident…');
  await fastForwardUntil(driver, close);

  await close.click();
  await page.getByLabel('Faulty component').selectOption('router');
  await page.getByLabel('Root cause').selectOption('nlbNetwork');
  await button(page, 'Submit report').click();
  await page.getByRole('link', { name: 'View debrief' }).waitFor();
  expect((await exportRun(page)).report).toMatchObject({ medal: 'gold', diagnosis: { grade: 'correct' } });
  await page.getByRole('link', { name: 'View debrief' }).click();
  await page.getByText('ARP table had no valid entry for mail.corp.example').waitFor();
  expect(await findScreenProblems(page, 'level 50 debrief')).toEqual([]);
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});
