import { expect, it } from 'vitest';
import { DAY_MS } from '#kernel';
import {
  levelReviewKey,
  parseReviewSchedule,
  recordReview,
} from '../../src/app/platform/progress/review-schedule.ts';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { readQuestionBank } from '../../src/courseware/questions/read-question-bank.ts';
import { pageProblems } from '../support/browser.ts';
import { listScreenContents } from '../support/learner/count-screen.ts';
import { setSpeed } from '../support/play/controls.ts';
import { moduleButton, revealLab } from '../support/screens/course-map.ts';
import { importRun, seedBrowserStore } from '../support/screens/game-page.ts';
import { findScreenProblems, switchPageLanguage } from '../support/screens/screen-problems.ts';
import { almostWonSession } from '../support/screens/session-fixtures.ts';
import { sharedDesktopPage, sharedGamePage } from '../support/screens/shared-page.ts';

it('the library opens the relevant modules, numbers their labs, and filters them by text and skill', async () => {
  const page = await sharedDesktopPage('#/course');
  const tiles = page.getByRole('article');
  const titles = () => tiles.getByRole('heading').allTextContents();
  const count = () => page.getByRole('search').getByRole('status').textContent();
  const openModules = () => page.getByRole('main').getByRole('button', { expanded: true }).allTextContents();
  const total = listBuiltInLevelIds().length;
  const firstModule = 'Module 1: Why clusters exist';
  await page.locator('[aria-current=step]', { hasText: 'Your first failover' }).waitFor();
  await page.getByRole('link', { name: 'Your first failover' }).click();
  await page.locator('.briefing-enter').waitFor();
  await page.goBack();
  await page.getByRole('link', { name: 'Library' }).click();
  await expect.poll(openModules).toEqual([firstModule]);
  for (const [language, module, level] of [
    ['de', /^Erleben Sie, wie ein zweiter Server/, /^Nehmen Sie einen Standbyserver/],
    ['en', /^See how a second server/, /^Connect and start a standby server/],
  ] as const) {
    await switchPageLanguage(page, language);
    await page.getByText(module).last().waitFor();
    await tiles.getByText(level).waitFor();
  }
  const initial = await titles();
  const maintenance = await revealLab(page, '39-one-licence', (module) => module.press('Enter'));
  await maintenance.getByText('Lab 10.2', { exact: true }).waitFor();
  expect((await titles()).slice(initial.length, initial.length + 3)).toEqual([
    'Add storage and move mailboxes',
    'Schedule database maintenance',
    'Back up and restore Exchange stores',
  ]);
  await moduleButton(page, '39-one-licence').click();
  expect(await titles()).toEqual(initial);

  const skill = page.getByRole('combobox', { name: 'Skill' });
  await skill.selectOption({ label: 'Load balancing' });
  const balancing = await titles();
  expect(balancing).toContain('Load-balance Outlook Web Access');
  expect(await tiles.filter({ hasNotText: 'load balancing' }).count()).toBe(0);
  expect(await count()).toBe(`Levels shown: ${balancing.length} of ${total}`);

  const search = page.getByRole('searchbox', { name: 'Search levels' });
  await search.fill('39');
  await page.getByRole('heading', { name: 'No matching levels' }).waitFor();
  expect(await count()).toBe(`Levels shown: 0 of ${total}`);
  await page.getByRole('button', { name: 'Show all levels' }).press('Enter');
  expect(await titles()).toEqual(initial);
  expect(await count()).toBe(`Levels shown: ${total} of ${total}`);

  // Clearing the filter moves the focus to the search box.
  await page.keyboard.type('level 31');
  expect(await titles()).toEqual(['Email is down on one floor']);
  await tiles.getByText('Lab 12.1', { exact: true }).waitFor();
  expect(await tiles.textContent()).not.toContain('31');
  await search.fill('take over');
  expect(await page.getByRole('region', { name: 'Routes' }).getByRole('link').count()).toBe(2);
  await search.fill('lab 12.1');
  expect(await titles()).toEqual(['Email is down on one floor']);
  await tiles.click();
  await page.getByRole('img', { name: /500 users/ }).waitFor();
  await page.goBack();
  await expect.poll(openModules).toEqual(['Module 12: Troubleshooting Exchange']);
  expect(pageProblems(page)).toEqual([]);
});

it('the title page leads into the core course and to each track, and a finished lab to its next step', async () => {
  const page = await sharedGamePage('#/');
  await page.getByRole('link', { name: 'Start now' }).click();
  await page.getByRole('link', { name: 'Skip this lab' }).click();
  await page.getByRole('link', { name: 'Skip', exact: true }).click();
  await page.waitForURL(/#\/brief\/51-/);
  await page.getByText(/^Core course: step 3 of \d+$/).waitFor();
  await page.getByRole('link', { name: 'Cluster Room' }).click();
  await importRun(page, almostWonSession('03-one-road-too-few'));
  await setSpeed(page, '10×');
  await page.getByRole('link', { name: 'View debrief' }).click();
  // In its track, level 06 would follow.
  await page.getByRole('link', { name: 'Continue: A link is down after overnight work' }).click();
  await page.getByRole('link', { name: 'Cluster Room' }).click();
  await page.getByRole('link', { name: /^Continue.*A link is down/ }).waitFor();

  await page.getByRole('link', { name: 'Library' }).click();
  await page
    .getByRole('listitem')
    .filter({ hasText: 'Core course' })
    .getByText(/^1 of \d+ completed$/)
    .waitFor();
  await page.getByRole('link', { name: 'Today’s clusters and Server+' }).click();
  await page.waitForURL(/#\/course\/current-track$/);
  const track = page.getByRole('region', { name: 'Today’s clusters and Server+' });
  await track.getByRole('link', { name: 'Follow this track' }).click();
  await page.waitForURL(/#\/learn\/current-clusters\/introduction/);
  await page.getByRole('link', { name: 'Course map' }).click();
  await track.locator('[aria-current=step]', { hasText: 'Introduction' }).waitFor();
  await page.evaluate(`location.hash = '#/short-course'`);
  await page
    .getByRole('region', { name: 'Core course' })
    .getByRole('link', { name: 'Follow this route' })
    .waitFor();
  expect(pageProblems(page)).toEqual([]);
});

it('a newcomer’s course map shows one route in few controls and words', async () => {
  const page = await sharedGamePage('#/course');
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.locator('[aria-current=step]').waitFor();
  const { controls, words } = await listScreenContents(page);
  expect(controls.length).toBeLessThanOrEqual(26);
  expect(words.length).toBeLessThanOrEqual(140);
});

it('a returning trainee sees their medals and marks, and is led from questions to a lab to repeat', async () => {
  const page = await sharedGamePage('#/');
  const gold = { medal: 'gold', bestLostUserMs: 0, runs: 1, wins: 1 };
  const levels = {
    '00-first-five-minutes': gold,
    '51-cable-the-cluster': { ...gold, hasMark: true },
    '61-replace-a-drive': { ...gold, medal: 'silver' },
  };
  const [now, lastWeek] = [new Date(), new Date(Date.now() - 8 * DAY_MS)];
  const played = Object.keys(levels).reduce(
    (all, id) => recordReview(all, levelReviewKey(id), true, lastWeek, 'level'),
    parseReviewSchedule(null),
  );
  const due = readQuestionBank()
    .items.filter(({ kind, reference }) => kind === 'single' && reference?.handbook === 'hardware-repair')
    .reduce((all, { id }) => recordReview(all, id, false, lastWeek), played);
  // Eight of today's ten questions have been answered.
  const schedule = [...'abcdefgh'].reduce((all, id) => recordReview(all, id, true, now), due);
  await seedBrowserStore(page, 'progress', { version: 1, levels });
  await seedBrowserStore(page, 'practice', schedule);
  await page.reload();
  await page.getByRole('link', { name: 'Continue Answer 2 review questions' }).click();
  for (let count = 0; count < 2; count++) {
    const check = page.getByRole('button', { name: 'Check answer' });
    await check.waitFor();
    await page.getByRole('radio').first().check();
    await check.click();
    await page.getByRole('button', { name: 'Next question' }).click();
  }
  const next = page.getByRole('region', { name: 'Up next' });
  await next.getByText('Do it on your own: Replace a drive').waitFor();
  const hrefOf = (name: string) => next.getByRole('link', { name }).getAttribute('href');
  expect(await hrefOf('Continue')).toBe('#/brief/61-replace-a-drive?own');
  expect(await hrefOf('Skip to the next step')).toBe('#/learn/why-clusters/introduction/1');
  expect(await page.locator('.course-step-result').allTextContents()).toEqual([
    '★Gold',
    '★Gold✦ Mark earned',
    '◆SilverDo it on your own',
  ]);
  expect([...(await findScreenProblems(page, 'course map with marks')), ...pageProblems(page)]).toEqual([]);
});
