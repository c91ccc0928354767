import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { findCableAtPort } from '#domain/selectors';
import { minutes, ms } from '#kernel';
import { createSession, followHelp, runScript, type Session } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { axeViolations } from '../support/axe.ts';
import { pageProblems } from '../support/browser.ts';
import { correctReportFor, wrappingUpSession } from '../support/cases.ts';
import { chooseFrom } from '../support/play/controls.ts';
import { createKeyboardDriver } from '../support/play/keyboard-driver.ts';
import { skipUntil } from '../support/play/ui-steps.ts';
import { exportRun, importRun, importText } from '../support/screens/game-page.ts';
import { findScreenProblems, switchPageLanguage } from '../support/screens/screen-problems.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

const SCREEN = { width: 1366, height: 768 };
const CASE = '47-failover-test';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

function play(levelId: string, faultyRun?: string): Session {
  const level = getBuiltInLevel(levelId);
  const session = createSession({ level, seed: 1 });
  const script = level.blunders.find(({ id }) => id === faultyRun)?.script ?? session.level.reference;
  runScript(session, script, level.setup.deadlineMs + 1);
  return session;
}

function playHardReset(): Session {
  const session = wrappingUpSession(CASE, 101);
  session.advanceTo(ms(session.frame().world.now + minutes(2)));
  session.submit({ type: 'holdPowerButton', device: 'NODE2' });
  session.submit(correctReportFor(session));
  return session;
}

it.each([
  ['perfect play', () => play('00-first-five-minutes'), 'What you found and fixed'],
  ['a solved case', () => play('06-somebody-elses-cluster'), 'Node paused (NODE2)'],
  ['a lost lab', () => play('02-two-of-everything', 'forgets-the-array'), 'power supply 2 of ARRAY1'],
  ['an omission', () => play('07-three-and-one', 'lets-them-meet'), 'had no anti-affinity class'],
  ['a hard reset', playHardReset, 'You cut the power to NODE2 while it was running.'],
] as const)('the debrief of %s fits one screen in both languages', async (name, playRun, statement) => {
  const page = await sharedGamePage('#/course');
  await importText(page, JSON.stringify(playRun().save()));
  await page.locator('.debrief-lead > :first-child').getByText(statement).first().waitFor();
  await page.locator('.place-figure :is(canvas, .cluster-state-view)').waitFor();
  expect(await findScreenProblems(page, `verdict on ${name}`)).toEqual([]);
  await page.setViewportSize(SCREEN);
  for (const language of ['de', 'en'] as const) {
    await switchPageLanguage(page, language);
    await page.getByText(language === 'de' ? 'Alle Kennzahlen' : 'All figures').waitFor();
    const sections = await page.locator('.debrief-sections').boundingBox();
    expect((sections?.y ?? 0) + (sections?.height ?? Number.NaN), language).toBeLessThanOrEqual(
      SCREEN.height,
    );
  }
  await page.getByRole('region', { name: /^(What happened|Lessons from this lab)$/ }).waitFor();
  expect(await page.locator('.timeline-outage').getAttribute('d')).not.toBe('');
  expect(pageProblems(page)).toEqual([]);
});

it('names a corrected mistake in a gold run, and retries one that was made with the clock stopped', async () => {
  const session = createSession({ level: getBuiltInLevel('51-cable-the-cluster'), seed: 1 });
  const cord = (from: `NODE1/${string}`, to: `PDU-A/${string}`) =>
    session.submit({ type: 'connectCable', cableKind: 'power', from, to });
  cord('NODE1/psu1', 'PDU-A/out1');
  cord('NODE1/psu2', 'PDU-A/out4');
  const page = await sharedGamePage('#/course');
  await importText(page, JSON.stringify(followHelp(session.fork(ms(0))).session.save()));
  const card = page.getByRole('region', { name: 'What you corrected' });
  await card.getByText(/Both power supplies of NODE1 were on PDU-A.*You corrected this/).waitFor();
  await card.locator('.place-figure canvas').waitFor();
  expect(await findScreenProblems(page, 'verdict with a corrected mistake')).toEqual([]);
  await importRun(await sharedGamePage('#/course'), session);
  const debrief = page.getByRole('link', { name: 'View debrief' });
  await skipUntil(createKeyboardDriver(page), debrief);
  await debrief.press('Enter');
  await button(page, 'Retry from just before').press('Enter');
  await page.locator('.play .top').waitFor();
  expect((await exportRun(page)).log).toMatchObject([{ command: { from: 'NODE1/psu1' } }]);
});

it('explains how to meet the objective that failed a level', async () => {
  const session = createSession({ level: getBuiltInLevel('02-two-of-everything'), seed: 1 });
  runScript(session, [], session.level.setup.deadlineMs + 1);
  const page = await sharedGamePage('#/course');
  await importRun(page, session);
  const card = page.getByRole('region', { name: 'Unmet objective' });
  expect(await card.textContent()).toMatch(/Eliminate the single points of failure.*different feeds.*HBA2/s);
  await page
    .getByRole('region', { name: 'Unresolved problems' })
    .getByText('NODE1 did not have two working power feeds')
    .waitFor();
  expect(await findScreenProblems(page, 'debrief of a failed level')).toEqual([]);
});

it('asks before it closes a run with users down, and does not complete the level', async () => {
  const session = wrappingUpSession(CASE, 101);
  session.submit({ type: 'offlineGroup', group: 'EVS1' });
  session.advanceTo(ms(session.frame().world.now + minutes(2)));
  const page = await sharedGamePage('#/course');
  await importRun(page, session);
  await page.getByText('(no longer holds)').first().waitFor({ state: 'attached' });
  await page.getByText('Your work is not finished yet.').waitFor();
  expect(await page.getByText('You have met all objectives.').count()).toBe(0);
  await button(page, 'Close incident…').press('Enter');
  await button(page, 'Close without a diagnosis').press('Enter');
  const dialog = page.getByRole('dialog', { name: 'End the run now?' });
  await dialog.getByText('500 users have no access.').waitFor();
  expect(await findScreenProblems(page, 'closing with users down', 'dialog')).toEqual([]);
  await button(page, 'End run').press('Enter');
  await page.getByRole('link', { name: 'View debrief' }).press('Enter');
  await page.getByRole('heading', { name: 'Level failed' }).waitFor();
  await page.getByText('500 users were down at the end.').waitFor();
  expect(await findScreenProblems(page, 'verdict with users down')).toEqual([]);
});

it('counts the weaknesses in the wrap-up, and names each with its command in the debrief', async () => {
  const session = wrappingUpSession(CASE, 101);
  session.submit({ type: 'setGroupProperties', group: 'EVS1', failoverThreshold: 0 });
  const page = await sharedGamePage('#/course');
  await importRun(page, session);
  await page.getByText('Your changes left 1 new weakness').waitFor();
  expect(await page.getByText('failover threshold').count()).toBe(0);
  expect(await findScreenProblems(page, 'wrap-up with a weakness')).toEqual([]);
  await button(page, 'Close incident…').press('Enter');
  await button(page, 'Close without a diagnosis').press('Enter');
  await page.getByRole('link', { name: 'View debrief' }).press('Enter');
  await page.getByText('Weakness left behind: Failover was disabled for the “EVS1” group').waitFor();
  const finding = page.getByRole('region', { name: 'To earn gold' });
  await finding.getByText(/you changed the properties of EVS1.*Set a failover threshold above 0/).waitFor();
  await finding.locator('[aria-selected="true"]', { hasText: 'EVS1' }).waitFor();
  expect(await findScreenProblems(page, 'verdict with a weakness')).toEqual([]);
  await button(page, 'Retry from just before').press('Enter');
  await page.locator('.play .top').waitFor();
  expect(await page.getByText('Your changes left 1 new weakness').count()).toBe(0);
});

it('lets a keyboard user fix a weakness in the wrap-up and close the incident', async () => {
  const session = wrappingUpSession(CASE, 101);
  const cord = findCableAtPort(session.frame().world, 'NODE2/psu2') ?? expect.fail();
  session.submit({ type: 'disconnectCable', port: cord.from });
  const page = await sharedGamePage('#/course');
  await importRun(page, session);
  const warning = page.getByText('Your changes left 1 new weakness');
  await warning.waitFor();
  const keyboard = createKeyboardDriver(page);
  await keyboard.connect(cord.from, cord.to);
  await warning.waitFor({ state: 'detached' });
  for (const name of ['Close incident…', 'Close without a diagnosis'])
    await keyboard.press(button(page, name));
  await keyboard.press(page.getByRole('link', { name: 'View debrief' }));
  await page.getByRole('heading', { name: 'Level complete' }).waitFor();
  expect(await page.getByText('Weakness left behind').count()).toBe(0);
});

it('says what an objective lacks: immediately in a guided lab, and elsewhere on request', async () => {
  const guided = createSession({ level: getBuiltInLevel('51-cable-the-cluster'), seed: 1 });
  for (const number of [1, 2])
    guided.submit({
      type: 'connectCable',
      cableKind: 'power',
      from: `NODE1/psu${number}`,
      to: `PDU-A/out${number}`,
    });
  const page = await sharedGamePage('#/course');
  const parts = page.locator('.missing-parts');
  await importRun(page, guided);
  await parts.getByText('NODE1 needs two power cords that lead to different power feeds.').waitFor();
  expect(await findScreenProblems(page, 'missing parts in a guided lab')).toEqual([]);

  await page.goto(page.url().replace(/#.*/, '#/course'));
  await importRun(page, createSession({ level: getBuiltInLevel('03-one-road-too-few'), seed: 1 }));
  await chooseFrom(page, 'help', /^Show what is missing/);
  await parts.getByText('The “Public” network carries no heartbeats').waitFor();
  expect(pageProblems(page)).toEqual([]);
});

it('names a weakness immediately in a guided lab', async () => {
  const session = createSession({ level: getBuiltInLevel('04-first-virtual-server'), seed: 1 });
  session.submit({ type: 'pauseNode', node: 'NODE2' });
  const page = await sharedGamePage('#/course');
  await importRun(page, session);
  await page.getByText('Before you hand over').waitFor();
  expect(await page.locator('.handover-list li').allTextContents()).toEqual(['Resume NODE2.']);
  expect(await axeViolations(page)).toEqual([]);
});

it('leads the coach and the keyboard to the weaknesses in the wrap-up of a guided lab', async () => {
  const level = getBuiltInLevel('00-first-five-minutes');
  const session = createSession({ level, seed: 1 });
  session.submit({ type: 'setGroupProperties', group: 'Cluster Group', failoverThreshold: 0 });
  runScript(session, level.reference, minutes(2));
  session.advanceTo(minutes(10));
  const page = await sharedGamePage('#/course');
  await importRun(page, session);
  await page.locator('.coach').getByText('Correct the failover policy of Cluster Group').waitFor();
  await page.getByText('Show fixes').press('Enter');
  expect(await page.locator('.wrap-up li:visible').count()).toBe(1);
  expect(await axeViolations(page)).toEqual([]);
});

it('names an injected fault in the debrief, also when the diagnosis describes it', async () => {
  const session = wrappingUpSession(CASE, 101);
  const port = 'ARRAY1/psu2';
  session.submit({ type: 'injectFault', fault: 'cable', target: { kind: 'port', port } }, 'instructor');
  session.submit({ type: 'closeIncident', component: 'ARRAY1', cause: 'cableUnplugged' });
  const page = await sharedGamePage('#/course');
  await importRun(page, session);
  await page.getByText('Your diagnosis named a fault that your instructor injected').waitFor();
  await page.getByRole('region', { name: 'Injected faults' }).getByText('ARRAY1').waitFor();
  expect(await findScreenProblems(page, 'debrief with an injected fault')).toEqual([]);
});

it('does not let the coach wait for a recovery from an injected fault that needs a repair', async () => {
  const session = createSession({ level: getBuiltInLevel('00-first-five-minutes'), seed: 1 });
  for (const { command } of session.level.reference) session.submit(command);
  session.submit({ type: 'injectFault', fault: 'disk', target: { kind: 'disk', letter: 'S' } }, 'instructor');
  session.advanceTo(minutes(20));
  const page = await sharedGamePage('#/course');
  await importRun(page, session);
  const coach = page.locator('.coach').filter({ hasText: 'The shared disk S has failed' });
  expect(await coach.textContent()).not.toContain('Follow the recovery');
});

it('lists a repeated mistake on the practice page, with the slide that teaches it', async () => {
  const page = await sharedGamePage('#/course');
  for (const [levelId, run] of [
    ['02-two-of-everything', 'moves-the-only-plug'],
    ['54-install-exchange', 'forces-power-off'],
  ] as const) {
    await page.goto(page.url().replace(/#.*/, '#/course'));
    await importRun(page, play(levelId, run));
    await page.getByRole('button', { name: 'Retry from just before' }).waitFor();
  }
  await page.getByRole('link', { name: 'Practice', exact: true }).click();
  const list = page.getByRole('region', { name: 'Your recurring mistakes' });
  await list.getByText('Found in 2 of your runs').waitFor();
  expect(await list.textContent()).toContain('You cut the power to NODE1');
  expect(await findScreenProblems(page, 'recurring mistakes')).toEqual([]);
  await list.getByText(/^Review: /).press('Enter');
  await page.waitForURL(/introduction/);
});
