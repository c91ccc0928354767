import type { Page } from 'playwright-core';
import { expect, inject, it } from 'vitest';
import { minutes, ms } from '#kernel';
import { createSession, startRunWith } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { pageProblems } from '../support/browser.ts';
import { correctReportFor, sessionBeforeWrapUp } from '../support/cases.ts';
import { startVariant } from '../support/level-variants.ts';
import { clockAt, setSpeed } from '../support/play/controls.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { expandDebrief, exportRun, importRun, reloadAtRoute } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedDesktopPage, sharedGamePage } from '../support/screens/shared-page.ts';

const CASE = '06-somebody-elses-cluster';
const SERVER_SCREEN = '.kvm-panel';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function pinFromEachConsole(page: Page, node: string): Promise<void> {
  const driver = new DesktopDriver(page);
  await driver.openScreen(node);
  await driver.start('All Programs', 'Accessories', 'Command Prompt');
  await page.getByLabel(`Command line on ${node}`).fill('cluster node');
  await page.keyboard.press('Enter');
  await button(page, 'Pin last output as evidence').click();
  expect(await findScreenProblems(page, 'pinned output', SERVER_SCREEN)).toEqual([]);
  await page.getByLabel(`Command line on ${node}`).fill('exit');
  await page.keyboard.press('Enter');

  await driver.start('Administrative Tools', 'Event Viewer');
  await page.getByRole('row').filter({ hasText: 'ClusSvc' }).first().dblclick();
  await button(page, 'Pin as evidence').click();
  await button(page, 'OK').click();

  await driver.start('All Programs', 'Accessories', 'cluster.log - Notepad');
  await page.locator('.k-log').getByRole('option').last().click();
  await button(page, 'Pin as evidence').click();
  await page.getByRole('button', { name: 'Rack', exact: true }).click();
}

it('a trainee pins evidence, wraps up a case and is credited with the diagnosis', async () => {
  const session = sessionBeforeWrapUp(CASE, 1);
  const page = await sharedGamePage();
  await importRun(page, session);
  await pinFromEachConsole(page, 'NODE2');
  const evidence = page.getByRole('region', { name: 'Evidence' });
  await evidence.getByText('Output of cluster').click();
  await evidence.getByText(/>cluster node/).waitFor();
  await evidence.getByText(/^Event \d+ \(ClusSvc\)/).waitFor();
  await evidence.getByRole('button', { name: 'Remove: Line of cluster.log' }).click();

  await setSpeed(page, '60×');
  await button(page, 'Close incident…').waitFor();
  expect(await clockAt(page, 1).isVisible()).toBe(true);
  await setSpeed(page, 'Pause');
  expect(await findScreenProblems(page, 'wrap-up')).toEqual([]);
  await button(page, 'Close incident…').press('Enter');
  const report = page.getByRole('dialog', { name: 'Incident report' });
  await expect.poll(() => report.getByRole('listitem').count()).toBe(2);
  await report.getByText(/^Report what was wrong before the failure at \d\d:\d\d/).waitFor();
  expect(await findScreenProblems(page, 'incident report', 'dialog')).toEqual([]);
  const { component, cause } = correctReportFor(session);
  await report.getByLabel('Faulty component').selectOption(component);
  // An incomplete diagnosis keeps the dialog open.
  await button(page, 'Submit report').click();
  await report.getByLabel('Root cause').selectOption(cause);
  await button(page, 'Submit report').press('Enter');
  await page.getByRole('link', { name: 'View debrief' }).and(page.locator(':focus')).waitFor();

  const save = await exportRun(page);
  expect(save.report).toMatchObject({ medal: 'gold', diagnosis: { grade: 'correct' } });
  expect(JSON.stringify(save.log)).not.toContain('cluster node');
  await page.goto(`${inject('baseUrl')}#/course/library`);
  await page.getByRole('article').getByText('Correct diagnosis').waitFor();
  await reloadAtRoute(page, inject('baseUrl'), `#/debrief/${CASE}`);
  await expandDebrief(page);
  await page.getByText('Output of cluster').click();
  await page.getByText(/>cluster node/).waitFor();
  expect(pageProblems(page)).toEqual([]);
});

it('the briefing of a case offers to do it on your own, and keeps the focus on that choice', async () => {
  const page = await sharedGamePage(`#/brief/${CASE}`);
  const choice = page.getByRole('checkbox', { name: 'Do it on your own' });
  await choice.press('Space');
  await page.waitForURL(/\?own$/);
  expect(await choice.and(page.locator(':focus')).isChecked()).toBe(true);
  expect(await findScreenProblems(page, 'briefing of a case')).toEqual([]);
});

it('a stored real-time run cannot be paused, and survives a reload', async () => {
  const page = await sharedGamePage();
  await importRun(
    page,
    startRunWith(createSession({ level: getBuiltInLevel(CASE), seed: 1 }), { realTime: true }),
  );
  const expectRunningClock = async () => {
    await page.getByText('Real time', { exact: true }).waitFor();
    await page.getByRole('region', { name: 'Pager' }).waitFor();
    expect(await page.locator('.top-pause').count()).toBe(0);
    await page.keyboard.press('Space');
    const clock = () => page.locator('.top-clock').textContent();
    const before = await clock();
    await expect.poll(clock).not.toBe(before);
  };
  await expectRunningClock();
  expect(await findScreenProblems(page, 'real time', '.top')).toEqual([]);
  await page.goto('about:blank');
  await page.goto(`${inject('baseUrl')}#/play/${CASE}`);
  await expectRunningClock();
  expect(pageProblems(page)).toEqual([]);
});

it('a trainee answers a call with a status update', async () => {
  const session = createSession({ level: getBuiltInLevel(CASE), seed: 1 });
  session.submit({ type: 'offlineGroup', group: 'EVS1' });
  session.advanceTo(ms(minutes(4)));
  const page = await sharedDesktopPage();
  await importRun(page, session);
  await button(page, 'Reply to Sales').press('Enter');
  await page.getByRole('radio', { name: 'The incident is resolved.' }).check();
  await page.getByText('Some users still have no access.').waitFor();
  await page.getByRole('radio', { name: 'We are investigating the problem.' }).check();
  await button(page, 'Send').click();
  await page.getByText(/^You, .*: We are investigating the problem\.$/).waitFor();
  await button(page, 'Reply to Sales').click();
  expect(await findScreenProblems(page, 'status update', 'dialog')).toEqual([]);
});

/** The router has failed, but the technician is repairing DNS, and the manager has asked for an estimate. */
function startWithWrongRepair() {
  const session = startVariant('75-one-technician', 'router-down');
  session.advanceTo(ms(minutes(2)));
  session.submit({ type: 'callTechnician', fault: 'dnsServer', target: { kind: 'cluster' } });
  session.advanceTo(ms(minutes(4.5)));
  return session;
}

it('the manager holds a trainee to an estimate', async () => {
  const page = await sharedGamePage();
  await importRun(page, startWithWrongRepair());
  await setSpeed(page, 'Pause');
  await button(page, 'Reply to Your manager').press('Enter');
  await page.getByRole('radio', { name: 'Service will be back within 2 minutes.' }).check();
  expect(await findScreenProblems(page, 'estimate', 'dialog')).toEqual([]);
  await button(page, 'Send').click();
  await page.getByText('Then I’ll tell everyone to stay at their desks.').waitFor();
  await setSpeed(page, '60×');
  await page.getByText('Your 2 minutes are up').first().waitFor();
  await setSpeed(page, 'Pause');
  expect(await findScreenProblems(page, 'missed estimate', '.side-pager')).toEqual([]);
});

it('the debrief of a shift names a wrong order of repairs and a missed estimate', async () => {
  const session = startWithWrongRepair();
  session.submit({ type: 'postStatusUpdate', to: 'manager', status: 'within2' });
  session.advanceTo(ms(minutes(7.5)));
  session.submit({
    type: 'callTechnician',
    fault: 'gateway',
    target: { kind: 'network', network: 'Public' },
  });
  session.advanceTo(ms(minutes(15)));
  session.submit({ type: 'closeIncident' });
  const page = await sharedGamePage();
  await importRun(page, session);
  await page.getByText('That visit delayed the repair that users depended on.').first().waitFor();
  await page.getByText(/you promised service within 2 minutes/).waitFor();
  expect(await findScreenProblems(page, 'debrief of a shift')).toEqual([]);
});
