import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { minutes, ms } from '#kernel';
import { createSession, startRunWith } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { pageProblems } from '../support/browser.ts';
import { play, solutionOf } from '../support/class/solution.ts';
import { listScreenContents } from '../support/learner/count-screen.ts';
import { chooseFrom, setSpeed } from '../support/play/controls.ts';
import { button } from '../support/play/ui-steps.ts';
import {
  exportRun,
  importRun,
  seedBrowserStore,
  waitForPendingWrites,
} from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { almostWonSession } from '../support/screens/session-fixtures.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

const LAB = '70-patch-with-a-drain';
const titles = Object.values(getBuiltInLevel(LAB).texts.en?.objectives ?? {}).map(({ title }) => title);

/** Includes the live regions and the labels, which only a screen reader presents. */
async function listShownTitles(page: Page): Promise<readonly string[]> {
  const html = await page.locator('body').innerHTML();
  return titles.filter((title) => html.includes(title));
}

it('a debrief offers the lab again without its steps, which stay hidden until the trainee asks', async () => {
  const page = await sharedGamePage();
  await importRun(page, almostWonSession(LAB));
  await setSpeed(page, '10×');
  await page.getByRole('link', { name: 'View debrief' }).click();
  await page.getByRole('link', { name: 'Do it on your own' }).click();
  expect(await page.getByRole('checkbox', { name: 'Do it on your own' }).isChecked()).toBe(true);
  expect(await listShownTitles(page)).toEqual([]);
  expect(await findScreenProblems(page, 'briefing on your own')).toEqual([]);
  await button(page, 'Enter the rack room').click();
  await page.getByRole('region', { name: 'Request' }).getByText(/drain/i).first().waitFor();
  expect(await findScreenProblems(page, 'room on your own')).toEqual([]);
  expect((await listScreenContents(page)).controls.length).toBeLessThanOrEqual(18);
  await waitForPendingWrites(page);
  await page.evaluate(`location.hash = '#/debrief/${LAB}'`);
  await page.waitForURL(/#\/play\/.*own/);
  await page.reload();
  await page.getByRole('region', { name: 'Request' }).waitFor();
  await chooseFrom(page, 'help', 'Briefing');
  expect(await listShownTitles(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await chooseFrom(page, 'help', 'Show the steps');
  await expect.poll(() => listShownTitles(page)).toEqual(titles);
  expect(pageProblems(page)).toEqual([]);
});

it('the clock runs during an outage, and a pause is recorded', async () => {
  const page = await sharedGamePage();
  const session = startRunWith(createSession({ level: getBuiltInLevel(LAB), seed: 1 }), { onYourOwn: true });
  session.submit({ type: 'offlineGroup', group: 'FS1' });
  session.advanceTo(minutes(1));
  await importRun(page, session);
  const readClock = () => page.locator('.top-clock').textContent();
  const before = await readClock();
  await expect.poll(readClock).not.toBe(before);
  await page.locator('.top-pause').click();
  await chooseFrom(page, 'help', 'Show the steps');
  expect((await exportRun(page)).world.goal.onYourOwn?.aids).toEqual(['pause', 'help']);
});

it('a finished run earns the mark, and is compared with the previous best', async () => {
  const page = await sharedGamePage();
  const previous = {
    medal: 'gold',
    bestLostUserMs: 0,
    runs: 2,
    wins: 2,
    ownBest: { userMs: 420_000, seconds: 600 },
  };
  await seedBrowserStore(page, 'progress', { version: 1, levels: { [LAB]: previous } });
  await page.reload();
  const level = getBuiltInLevel(LAB);
  const session = startRunWith(createSession({ level, seed: 1 }), { onYourOwn: true });
  session.submit({ type: 'useAid', aid: 'pause' });
  play(session, solutionOf(level, 1));
  await importRun(page, session.fork(ms((session.frame().world.goal.endedAt ?? 0) - 2000)));
  await setSpeed(page, '10×');
  await page.getByRole('link', { name: 'View debrief' }).click();
  await waitForPendingWrites(page);
  await page.reload();
  const card = page.getByRole('region', { name: 'On your own: mark earned' });
  expect(await card.innerText()).toMatch(
    /paused.*previous best: 7\..*Time to finish.*previous best: 10 min/s,
  );
  expect(await findScreenProblems(page, 'debrief on your own')).toEqual([]);
  expect(pageProblems(page)).toEqual([]);
});
