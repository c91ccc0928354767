import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { minutes, ms } from '#kernel';
import { createSession, findEarlyTest, type Session } from '#session';
import { createTemplateSession } from '../../src/app/sandbox/templates/template-level.ts';
import { getBuiltInLevel } from '../levels/support.ts';
import { pageProblems } from '../support/browser.ts';
import { chooseFrom, skipAhead } from '../support/play/controls.ts';
import { button } from '../support/play/ui-steps.ts';
import { wait, worldOf } from '../support/sandbox-lab.ts';
import { exportRun, importRun, importText } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';
import { quietRules, startYear } from '../support/years.ts';

const start = (id: string) => createSession({ level: getBuiltInLevel(id), seed: 1 });
const hint = (page: Page, stage: number) => page.locator('.hint-list > li').nth(stage - 1);

async function open(session: Session): Promise<Page> {
  const page = await sharedGamePage();
  await importRun(page, session);
  return page;
}

function blockNode(session: Session): Session {
  session.submit({ type: 'injectFault', fault: 'firewall', target: { kind: 'cluster' } }, 'instructor');
  session.submit({ type: 'restartComputer', node: 'NODE2' });
  wait(session, minutes(10));
  return session;
}

it('keeps the hints on the objective that was asked about, and says what comes first', async () => {
  const page = await open(start('46-roll-out-service-pack'));
  const ask = (objective: RegExp) =>
    page.getByRole('button', { name: new RegExp(`^Why is this not done\\?.*${objective.source}`) });
  await ask(/backup/).press('Enter');
  await hint(page, 1).waitFor();
  await ask(/node/).press('Enter');
  await chooseFrom(page, 'help', /Hint 2.*node/);
  await hint(page, 2)
    .getByText(/backup.*comes first/)
    .waitFor();
  await chooseFrom(page, 'help', /Hint 3.*node/);
  await hint(page, 3).getByText('comes first. A cluster keeps only one copy').waitFor();
  await hint(page, 3).getByText('Back up the stores').waitFor();
  expect(await page.locator('.hint-list').count()).toBe(1);
  expect(await findScreenProblems(page, 'hints for one objective')).toEqual([]);
});

it('offers no hint in a run that has ended', async () => {
  const session = start('06-somebody-elses-cluster');
  wait(session, session.level.setup.deadlineMs - minutes(1));
  const page = await open(session);
  const ask = page.getByRole('button', { name: /^Why is this not done/ });
  await ask.waitFor();
  await skipAhead(page);
  await page.getByRole('link', { name: 'View debrief' }).waitFor();
  await ask.waitFor({ state: 'hidden' });
  expect(await page.locator('.objectives').isVisible()).toBe(true);
});

it('explains a test that came too early, and leads through the repair to the end', async () => {
  const session = start('02-two-of-everything');
  const steps = session.level.reference
    .map(({ command }) => command)
    .filter(({ type }) => type === 'connectCable');
  const late = steps.find((one) => 'from' in one && one.from === 'ARRAY1/psu2') ?? expect.fail();
  for (const command of steps.filter((one) => one !== late)) session.submit(command);
  while (findEarlyTest(worldOf(session)) === null) wait(session, minutes(1));
  session.submit(late);
  wait(session, minutes(10));
  const page = await open(session);
  await page.getByText('ARRAY1 did not have two working power feeds. 40 users lost service.').waitFor();
  expect(await findScreenProblems(page, 'early test')).toEqual([]);
  await button(page, 'Show the repair').press('Enter');
  await hint(page, 1).getByText('PDU-A has failed').waitFor();
  await hint(page, 3).getByText('technician').first().waitFor();
  expect(await findScreenProblems(page, 'hints after a mistake')).toEqual([]);
  await chooseFrom(page, 'help', 'Guide me');
  const calls = () =>
    page
      .locator('.pager')
      .getByText(/technician/i)
      .count();
  await expect
    .poll(
      async () => {
        await button(page, 'Show me')
          .click({ timeout: 1000 })
          .catch(() => {});
        return calls();
      },
      { interval: 500, timeout: 60_000 },
    )
    .toBeGreaterThan(0);
  await page.locator('.coach-goal', { hasText: 'Wait for the technician' }).waitFor();
  await skipAhead(page);
  await page.waitForFunction(
    `document.querySelector('.goal-title')?.textContent !== 'Eliminate the single points of failure'`,
  );
  expect(pageProblems(page)).toEqual([]);
});

it('says unasked that a guided lab cannot be completed, and goes back with one press', async () => {
  const session = start('51-cable-the-cluster');
  session.advanceTo(ms(worldOf(session).goal.deadlineMs - 1000));
  const page = await open(session);
  await page.locator('.setback').getByText('would not finish within the time limit').waitFor();
  expect(await findScreenProblems(page, 'dead end')).toEqual([]);
  await page.getByRole('button', { name: /^Return to/ }).press('Enter');
  await page.locator('.setback').waitFor({ state: 'detached' });
  expect(await exportRun(page)).toMatchObject({ at: 0, takenBack: 1 });
  expect(pageProblems(page)).toEqual([]);
});

it('names the cause of a case only in the third hint, with one action', async () => {
  const page = await open(start('05-a-log-that-lies'));
  for (const stage of [1, 2]) await chooseFrom(page, 'help', `Hint ${stage} of 3`);
  await hint(page, 2).waitFor();
  expect(await page.locator('.hint-list').textContent()).not.toContain('resetquorumlog');
  await chooseFrom(page, 'help', 'Hint 3 of 3');
  await hint(page, 3).locator('.hint-action').waitFor();
  expect(await hint(page, 3).locator('.hint-action').count()).toBe(1);
  expect(pageProblems(page)).toEqual([]);
});

it('has three hints in a sandbox, and two in a year', async () => {
  const page = await open(blockNode(createTemplateSession('active-passive')));
  for (const stage of [1, 2, 3]) await chooseFrom(page, 'help', `Hint ${stage} of 3`);
  await hint(page, 3).getByText('“Repair”').waitFor();
  expect(await findScreenProblems(page, 'hints in a sandbox')).toEqual([]);

  const year = startYear(1, quietRules);
  year.submit({ type: 'startQuarter' });
  await page.goto(page.url().replace(/#.*/, '#/settings'));
  await importText(page, JSON.stringify(blockNode(year).save()));
  await page.locator('.year-goal').waitFor();
  for (const stage of [1, 2]) await chooseFrom(page, 'help', `Hint ${stage} of 2`);
  await hint(page, 1).getByText('NODE2 is down').waitFor();
  await hint(page, 2).getByText('System log').waitFor();
  expect(pageProblems(page)).toEqual([]);
});
