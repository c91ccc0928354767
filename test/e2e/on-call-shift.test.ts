import { expect, inject, it } from 'vitest';
import { minutes } from '#kernel';
import { runScript } from '#session';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { startVariant } from '../support/level-variants.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import { button, openConsole, windowByTitle } from '../support/play/ui-steps.ts';
import { exportRun, importRun, openGamePage } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

it('ends the shift in level 49 with gold after the outage that the failover test exposes (F2-39)', async () => {
  const session = startVariant('49-on-call-shift', 'foreign-record', 'service-and-wins');
  // The first two incidents are resolved, and the group has failed on both nodes.
  runScript(session, session.level.reference.slice(0, -2), minutes(112));
  const page = await openGamePage(await workerBrowser(), inject('baseUrl'));
  await importRun(page, session);
  const driver = createPointerDriver(page);
  await page
    .getByText(/I've started the monthly failover test/)
    .first()
    .waitFor({ state: 'attached' });
  expect(await findScreenProblems(page, 'level 49 during the outage')).toEqual([]);

  await driver.openScreen('NODE1');
  const names = await openConsole(driver, 'NODE1', ['Administrative Tools', 'DNS and WINS']);
  await driver.selectRow(names.getByRole('treegrid'), 'Static Mappings');
  await driver.command(names, names.getByRole('grid').last(), 'EVS1', ['Delete']);
  await button(page, 'Yes').click();
  await names.getByText('WINS has no static mappings.').waitFor();
  await driver.press(
    button(await openConsole(driver, 'NODE1', ['Administrative Tools', 'Cluster Administrator']), 'OK'),
  );
  const admin = windowByTitle(driver, 'Cluster Administrator - [MAILCLUS]');
  await driver.command(admin, admin.getByRole('treegrid', { name: 'Cluster tree' }), 'EVS1', [
    'Bring Online',
  ]);
  const close = button(page, 'Close incident…');
  while (!(await close.isVisible())) await page.getByRole('button', { name: 'Next event' }).click();

  await close.click();
  await page.getByLabel('Faulty component').selectOption('EVS1 Network Name');
  await page.getByLabel('Root cause').selectOption('staticWins');
  await button(page, 'Submit report').click();
  const debrief = page.getByRole('link', { name: 'View debrief' });
  await debrief.waitFor();
  expect((await exportRun(page)).report).toMatchObject({ medal: 'gold', diagnosis: { grade: 'correct' } });
  await debrief.click();
  await page
    .getByText(/Someone added a static WINS mapping for EVS1/)
    .first()
    .waitFor();
  expect(await findScreenProblems(page, 'level 49 debrief')).toEqual([]);
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
}, 120_000);
