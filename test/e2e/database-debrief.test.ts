import type { Page } from 'playwright-core';
import { expect, inject, it } from 'vitest';
import { hours, ms } from '#kernel';
import type { Session } from '#session';
import { pageProblems } from '../support/browser.ts';
import { playDialToneLevel, repairBadPage } from '../support/database-runs.ts';
import { showClusterView } from '../support/screens/cluster-view.ts';
import { importRun } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function openRun(session: Session): Promise<Page> {
  const page = await sharedGamePage('#/course');
  await importRun(page, session);
  return page;
}

it('does not declare mail lost during dial tone', async () => {
  const { session } = playDialToneLevel('swap');
  session.advanceTo(ms(session.frame().world.now + 60_000));
  const page = await openRun(session);
  await page.goto(`${inject('baseUrl')}#/debrief/${session.level.id}`);
  expect(await page.getByRole('region', { name: 'Result', exact: true }).textContent()).toContain(
    'Mailbox dataincomplete',
  );
  await page.getByRole('heading', { name: 'Missing mail' }).waitFor();
  await page.getByText('None of your actions caused an avoidable outage.').waitFor();
  await page.getByText('the dismount was not a mistake').waitFor();
  await page.getByRole('rowheader', { name: 'Required for recovery' }).first().waitFor();
  expect(await page.getByText('at the end counts as lost').count()).toBe(0);
});

it('blames lost mail on the repair of a bad page, and the outage on the dismount before it', async () => {
  const { session } = repairBadPage();
  session.advanceTo(ms(session.level.setup.deadlineMs));
  const page = await openRun(session);
  const card = page.getByRole('region', { name: 'Findings' });
  await card.getByRole('listitem').first().waitFor();
  expect(await card.getByRole('listitem').allTextContents()).toEqual([
    expect.stringContaining('The repair with eseutil /p discarded'),
    expect.stringContaining('still open at the end: Database corruption'),
    expect.stringContaining('still open at the end: Missing, loose, faulty or misconnected cable'),
    expect.stringContaining('you dismounted Mailbox Store (EVS1)'),
  ]);
  expect(await card.textContent()).toContain('at the end counts as lost');
  expect(await page.getByRole('region', { name: 'Result', exact: true }).textContent()).toContain(
    'Mailbox datalost',
  );
  await page.getByRole('rowheader', { name: 'Your own actions' }).first().waitFor();
  await card.scrollIntoViewIfNeeded();
  expect(await findScreenProblems(page, 'debrief-repair')).toEqual([]);
});

it('skips to the time limit if a merge cannot finish, and then restarts from the briefing', async () => {
  const run = playDialToneLevel('dismount');
  const { id, setup } = run.session.level;
  run.session.advanceTo(ms(setup.deadlineMs - hours(2)));
  run.merge();
  const page = await openRun(run.session);
  await page.getByText('Will not finish within the time limit').waitFor();
  await button(page, 'Skip to the time limit').press('Enter');
  await page.getByText('The time limit expires in 2 hours').waitFor();
  expect(await findScreenProblems(page, 'skip-to-limit')).toEqual([]);
  await page.getByRole('dialog').getByRole('button', { name: 'Skip anyway' }).press('Enter');
  await page.getByRole('link', { name: 'View debrief' }).waitFor();

  await page.getByRole('button', { name: 'Menu' }).click();
  await page.getByRole('menuitem', { name: 'Course map' }).click();
  await page.getByRole('link', { name: 'Library' }).click();
  await page.locator(`a[href$="/${id}"]:not([href*="debrief"])`).first().click();
  await button(page, 'Restart level').waitFor();
  await page.locator(`a[href="#/debrief/${id}"]`).scrollIntoViewIfNeeded();
  expect(await findScreenProblems(page, 'briefing-finished')).toEqual([]);
  await page.getByText('Repeat a specific run').click();
  await page.getByLabel('Seed').fill(String(run.session.seed));
  await button(page, 'Restart level').click();
  await showClusterView(page);
  expect(await page.getByRole('link', { name: 'View debrief' }).count()).toBe(0);
  expect(await findScreenProblems(page, 'database-cards')).toEqual([]);
  expect(pageProblems(page)).toEqual([]);
});
