import { expect, it } from 'vitest';
import { getRoundSeed } from '#classroom';
import { instantiateLevel, isAnswerKnown, listAnswerKeys } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { newPage, pageProblems } from '../support/browser.ts';
import { wrappingUpSession } from '../support/cases.ts';
import { setUpServerAndBrowser } from '../support/class/browser-fixture.ts';
import { CourseClient, CourseTrainee } from '../support/class/course.ts';
import { DeskClient } from '../support/class/desk-client.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { closeBriefing, joinClass } from '../support/class/pages.ts';
import { setSeed } from '../support/class/set-seed.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

const CASE = '28-the-red-light';
const fixture = setUpServerAndBrowser();

/** Whether a seat's second attempt draws the cause of its first. */
function repeatsCause(seed: number): boolean {
  const draw = (round: number) =>
    instantiateLevel(
      getBuiltInLevel(CASE),
      getRoundSeed(seed, round === 1 ? {} : { round, seedRound: round }),
    );
  return isAnswerKnown(draw(2), listAnswerKeys(draw(1)));
}

it('a cause that the debrief has explained earns no diagnosis points in the next attempt', async () => {
  const { browser, server, folder } = fixture;
  const api = new InstructorClient(server.url);
  await api.signIn(server.password);
  const course = await CourseClient.create(api, [CASE]);
  const [lab = ''] = course.activities;
  await course.setState(0, 'open');
  const page = await joinClass(await newPage(browser), server, course.record.pin, 'Eva');
  const button = (name: string | RegExp) => page.getByRole('button', { name });
  const code = (await page.locator('.course-code code').textContent()) ?? '';
  const eva = await CourseTrainee.join(server.url, course.record.pin, 'Eva', code);
  const { token } = await eva.enter(lab);
  await setSeed(
    folder,
    lab,
    Array.from({ length: 100 }, (_, seed) => seed).find(repeatsCause) ?? expect.fail(),
  );
  const desk = await DeskClient.open(server.url, token);
  const solved = wrappingUpSession(CASE, desk.desk.session.seed);
  desk.play({ entries: solved.log(), endMs: solved.frame().world.now });
  await expect
    .poll(() => api.desks(lab), { timeout: 60_000 })
    .toMatchObject([{ row: { isWrappingUp: true } }]);
  desk.close();

  await button(/^Enter lab: Lab 1/).click();
  await button('Close incident…').click();
  await button('Close without a diagnosis').click();
  const result = page.getByText('70 points (70 for the medal, 0 for the diagnosis)').first();
  await result.waitFor({ state: 'attached' });
  // The attempt that led to the debrief is not charged for it, even after a reload.
  await page.goto(`${page.url().replace(/\/debrief$/, '')}/debrief`);
  await page.reload();
  await result.waitFor({ state: 'attached' });
  await page.getByText('If the next attempt has a cause that a debrief has explained').waitFor();
  await button('Start next attempt').click();
  await closeBriefing(page);
  await page
    .getByText('none for the diagnosis, because a hint or a debrief has revealed the answer')
    .waitFor();
  expect(await findScreenProblems(page, 'explained cause', '.class-strip')).toEqual([]);
  await expect
    .poll(async () => (await api.desks(lab))[0]?.attempts.map(({ hasSeenAnswer }) => hasSeenAnswer))
    .toEqual([undefined, true]);
  expect(pageProblems(page)).toEqual([]);
});
