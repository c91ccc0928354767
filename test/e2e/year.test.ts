import { expect, inject, it } from 'vitest';
import { QUARTER_MS, YEAR_MS } from '#domain';
import { DAY_MS } from '#kernel';
import { forkAtReview, playYear, scriptedOperator, toYearLevelId } from '#session';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { tabAndPress } from '../support/class/pages.ts';
import { getGoldDesign, SMALL_CHALLENGE, testDesigns } from '../support/designs/challenge-runs.ts';
import { chooseFrom, skipAhead } from '../support/play/controls.ts';
import { importText, openGamePage, waitForAutosave } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';
import { LAW_FIRM, startAtRequest, startYear } from '../support/years.ts';

it('puts a submitted design into production, and resumes the year after a reload', async () => {
  const challenge = testDesigns([getGoldDesign()]);
  challenge.submit({ type: 'submitDesign' });
  const page = await sharedGamePage();
  const button = (name: string | RegExp) => page.getByRole('button', { name });
  await importText(page, JSON.stringify(challenge.save()));
  await page.getByRole('link', { name: 'Put it into production' }).click();
  await page.getByRole('radio', { name: /^Your submitted design/, checked: true }).waitFor();
  expect(await findScreenProblems(page, 'start of a year')).toEqual([]);
  await page.getByLabel('Seed').fill('1');
  await tabAndPress(button('Start the year'));

  await page.getByText('Expect a power failure.').waitFor();
  await tabAndPress(page.getByText(/^Buy spares and devices/));
  await tabAndPress(button(/^Buy Power supply/));
  await page.getByText('1 in stock').waitFor();
  await button('Start quarter 1').click();
  // With this seed, the colleague asks in the second week. A change is open, so a skip first ends on Sunday.
  await skipAhead(page);
  await skipAhead(page);
  await page.locator('.pager').getByText('Tom proposes a change').waitFor();
  expect(await findScreenProblems(page, 'year with a proposal')).toEqual([]);
  await tabAndPress(button('Review the request…'));
  await tabAndPress(button('Refuse'));
  await page
    .getByText(/^Tom: “/)
    .first()
    .waitFor();
  await skipAhead(page);
  await chooseFrom(page, 'call', 'Consultant');
  await button(/^Pay/).click();
  await page.getByRole('dialog').getByText('There is no fault.').waitFor();
  await page.keyboard.press('Escape');
  const date = await page.locator('.year-goal .goal-title').textContent();
  await waitForAutosave(page, toYearLevelId(SMALL_CHALLENGE), 5);
  await page.reload();
  await expect.poll(() => page.locator('.year-goal .goal-title').textContent()).toBe(date);
  expect(page.url()).toContain(`#/year/${SMALL_CHALLENGE}/run`);
  expect(pageProblems(page)).toEqual([]);
});

it('answers a change request, accepts the rollback, and defers the revised plan', async () => {
  const session = startAtRequest('resetPassword', 'unsafe');
  const page = await sharedGamePage();
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  await importText(page, JSON.stringify(session.save()));
  await tabAndPress(button('Review the request…'));
  await page.getByText('I will set a new password in Active Directory').waitFor();
  expect(await findScreenProblems(page, 'change request')).toEqual([]);
  const viewport = page.viewportSize() ?? expect.fail();
  await page.setViewportSize({ width: 390, height: 844 });
  await button('Approve for the window').click({ trial: true });
  await page.setViewportSize(viewport);
  await tabAndPress(button('Approve now'));
  await page.locator('.pager').getByText('Tom has taken Exchange offline').waitFor();
  while (!(await button('Roll back').isVisible())) await skipAhead(page);
  expect(await findScreenProblems(page, 'offer of a rollback')).toEqual([]);
  await chooseFrom(page, 'call', 'Consultant');
  await page.getByRole('button', { name: /^Pay/ }).click();
  await page.getByRole('dialog').getByText('The service account password must be changed back').waitFor();
  await page.keyboard.press('Escape');
  await tabAndPress(button('Roll back'));
  while (!(await button('Review the request…').isVisible())) await skipAhead(page);
  await tabAndPress(button('Review the request…'));
  await page.getByRole('dialog').getByText('while every node is up').waitFor();
  await tabAndPress(button('Approve for the window'));
  await page.getByText(/^Tom’s change is scheduled for Sun/).waitFor();
  expect(pageProblems(page)).toEqual([]);
});

it('tells the story of a year, and keeps its medal after a retry from a review', async () => {
  const session = playYear(
    startYear(4),
    {
      ...scriptedOperator,
      repairs: ({ hit }, { now }) => now > 2 * QUARTER_MS || !/bay[12]$/.test(hit),
    },
    YEAR_MS - DAY_MS,
  );
  const page = await openGamePage(await workerBrowser(), inject('baseUrl'));
  const historyWorker = page.waitForEvent('worker');
  await importText(page, JSON.stringify(session.save()));
  await skipAhead(page);
  await page.getByRole('heading', { name: 'Target met' }).waitFor();
  expect(page.url()).toContain(`#/year/${LAW_FIRM}/run`);
  await page.getByText('Not repaired within 14 days').waitFor();
  await page.getByText('Silver').waitFor();
  expect(await findScreenProblems(page, 'result of a year')).toEqual([]);
  // The run resumed from its saved world, so the retry needs the history from the worker.
  expect((await historyWorker).url()).toContain('run-worker');

  await page.getByRole('button', { name: 'Retry from quarter 3' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Replace year' }).click();
  await page.getByRole('heading', { name: 'Review of quarter 2' }).waitFor();
  expect(await page.getByRole('main').getByRole('region').count()).toBe(2);
  expect(await findScreenProblems(page, 'folded quarterly review')).toEqual([]);
  await page.getByText(/^Open risks \([1-9]/).click();
  await page.getByText('Figures and recovery metrics').click();
  await page
    .getByRole('region', { name: 'Open risks' })
    .getByText(/Replace this part: drive/)
    .waitFor();
  expect(await page.getByRole('region', { name: 'Recovery metrics' }).textContent()).toMatch(/\(MTBF\)\d+ d/);
  expect(await findScreenProblems(page, 'quarterly review')).toEqual([]);
  await page.goto(page.url().replace('/run', ''));
  await page.getByText(/Your best year:.*Silver/).waitFor();
  expect(pageProblems(page)).toEqual([]);
});

it('the review of the first quarter completes the last step of the core course', async () => {
  const page = await sharedGamePage(`#/year/${LAW_FIRM}`);
  await page.getByText('Core course: step 23 of 23. This step ends with the review').waitFor();
  await page.getByRole('button', { name: 'Start the year' }).waitFor();
  await page.goto(`${inject('baseUrl')}#/settings`);
  const session = playYear(startYear(4), scriptedOperator, QUARTER_MS + DAY_MS);
  await importText(page, JSON.stringify(forkAtReview(session, 2).save()));
  await page.getByText('You have completed the last step of the core course').waitFor();
  // Skipped steps come last.
  await page.getByRole('link', { name: 'Continue: Your first failover' }).waitFor();
  await page.getByRole('link', { name: 'Course map' }).click();
  await page
    .getByRole('region', { name: 'Core course' })
    .locator('header')
    .getByText(/^1 of \d+ completed$/)
    .waitFor();
  expect(pageProblems(page)).toEqual([]);
});
