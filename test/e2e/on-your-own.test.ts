import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { listBuiltInLevelIds } from '#courseware';
import { minutes, ms } from '#kernel';
import { canPlayOnYourOwn, createSession, getLevelActivity, startRunWith } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { pageProblems } from '../support/browser.ts';
import { closeBriefing } from '../support/class/pages.ts';
import { play, solutionOf, splitSolution } from '../support/class/solution.ts';
import { listScreenContents } from '../support/learner/count-screen.ts';
import { chooseFrom, setSpeed } from '../support/play/controls.ts';
import { createKeyboardDriver } from '../support/play/keyboard-driver.ts';
import { button, skipUntil } from '../support/play/ui-steps.ts';
import { sample } from '../support/sample.ts';
import {
  exportRun,
  importRun,
  seedBrowserStore,
  waitForPendingWrites,
} from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { almostWonSession } from '../support/screens/session-fixtures.ts';
import { sharedDesktopPage, sharedGamePage } from '../support/screens/shared-page.ts';

const LAB = '70-patch-with-a-drain';
const titles = Object.values(getBuiltInLevel(LAB).texts.en?.objectives ?? {}).map(({ title }) => title);

/** Includes the live regions and the labels, which only a screen reader presents. */
async function listShownTitles(page: Page, wanted = titles): Promise<readonly string[]> {
  // The Undo button names the trainee's own last action, which can read like the step that it began.
  const html = (await page.locator('body').innerHTML()).replaceAll(/Undo[^"<]*/g, '');
  return wanted.filter((title) => html.includes(title));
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
  await page.getByRole('dialog').getByText('The run ends after').waitFor();
  expect(await listShownTitles(page)).toEqual([]);
  await closeBriefing(page);
  await page.getByRole('dialog').waitFor({ state: 'detached' });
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

const offering = listBuiltInLevelIds().filter((id) =>
  canPlayOnYourOwn(getLevelActivity(getBuiltInLevel(id)), getBuiltInLevel(id)),
);

it.each(sample(offering, 24))('no open step of %s is on the page halfway through', async (id) => {
  const level = getBuiltInLevel(id);
  const session = startRunWith(createSession({ level, seed: 1 }), { onYourOwn: true });
  play(session, splitSolution(solutionOf(level, 1))[0]);
  const page = await sharedDesktopPage();
  await importRun(page, session);
  await page.getByRole('region', { name: 'Request' }).waitFor();
  const { objectives = {}, briefing = [] } = level.texts.en ?? {};
  const open = session
    .frame()
    .world.goal.objectives.flatMap(({ id, metAt }) => (metAt === null && objectives[id]?.title) || [])
    // The request may ask for an objective in the same words.
    .filter((title) => !briefing.join().includes(title));
  expect(await listShownTitles(page, open)).toEqual([]);
});

it('the mark can be earned with the keyboard alone', async () => {
  const id = '02-two-of-everything';
  const page = await sharedGamePage();
  const driver = createKeyboardDriver(page);
  await importRun(page, almostWonSession(id));
  await skipUntil(driver, page.getByRole('link', { name: 'View debrief' }));
  await driver.press(page.getByRole('link', { name: 'View debrief' }));
  await driver.press(page.getByRole('link', { name: 'Do it on your own' }));
  await driver.press(button(page, 'Enter the rack room'));
  await page.getByRole('region', { name: 'Request' }).waitFor();
  for (const { command } of getBuiltInLevel(id).reference)
    if (command.type === 'connectCable') await driver.connect(command.from, command.to);
  await skipUntil(driver, page.getByRole('link', { name: 'View debrief' }));
  await driver.press(page.getByRole('link', { name: 'View debrief' }));
  await page.getByRole('region', { name: 'On your own: mark earned' }).waitFor();
});
