import type { Page } from 'playwright-core';
import { expect, it, onTestFinished } from 'vitest';
import { getRoundSeed } from '#classroom';
import { instantiateLevel, isAnswerKnown, listAnswerKeys } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { newPage, pageProblems } from '../support/browser.ts';
import { wrappingUpSession } from '../support/cases.ts';
import { setUpServerAndBrowser } from '../support/class/browser-fixture.ts';
import { CourseClient, CourseTrainee } from '../support/class/course.ts';
import { DeskClient, type StoredSeat } from '../support/class/desk-client.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { startLtiSite } from '../support/class/lti-browser.ts';
import { closeBriefing, joinClass } from '../support/class/pages.ts';
import type { ServerProcess } from '../support/class/server-process.ts';
import { setSeed } from '../support/class/set-seed.ts';
import { playAsTeam, TeamClient } from '../support/class/team-client.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

const CASE = '28-the-red-light';
const RESULT = '70 points (70 for the medal, 0 for the diagnosis)';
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

const findSeed = (): number =>
  Array.from({ length: 100 }, (_, seed) => seed).find(repeatsCause) ?? expect.fail();

async function signIn({ url, password }: ServerProcess): Promise<InstructorClient> {
  const api = new InstructorClient(url);
  await api.signIn(password);
  return api;
}

async function joinCourse({ record }: CourseClient, name: string) {
  const { browser, server } = fixture;
  const page = await joinClass(await newPage(browser), server, record.pin, name);
  const code = (await page.locator('.course-code code').textContent()) ?? '';
  return { page, trainee: await CourseTrainee.join(server.url, record.pin, name, code) };
}

/** Repairs the fault without a browser, and leaves the incident open. */
async function playToWrapUp(api: InstructorClient, lab: string, desk: DeskClient): Promise<void> {
  const solved = wrappingUpSession(CASE, desk.desk.session.seed);
  desk.play({ entries: solved.log(), endMs: solved.frame().world.now });
  await expect
    .poll(() => api.desks(lab), { timeout: 60_000 })
    .toMatchObject([{ row: { isWrappingUp: true } }]);
  desk.close();
}

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });

async function closeIncident(page: Page): Promise<void> {
  for (const name of ['Close incident…', 'Close without a diagnosis']) await button(page, name).click();
  await page.getByText(RESULT).first().waitFor({ state: 'attached' });
}

async function openDebrief(page: Page): Promise<void> {
  // The attempt that led to the debrief is not charged for it, even after a reload.
  await page.goto(`${page.url().replace(/\/debrief$/, '')}/debrief`);
  await page.reload();
  await page.getByText(RESULT).first().waitFor({ state: 'attached' });
}

async function expectForfeit(api: InstructorClient, lab: string, pages: readonly Page[]): Promise<void> {
  for (const page of pages) await closeBriefing(page);
  await expect
    .poll(async () => (await api.desks(lab))[0]?.attempts.map(({ hasSeenAnswer }) => hasSeenAnswer))
    .toEqual([undefined, true]);
  for (const page of pages)
    await page
      .getByText('none for the diagnosis, because a hint or a debrief has revealed the answer')
      .waitFor();
  expect(pages.flatMap(pageProblems)).toEqual([]);
}

it('a cause that the debrief has explained earns no diagnosis points in the next attempt', async () => {
  const { server, folder } = fixture;
  const api = await signIn(server);
  const course = await CourseClient.create(api, [CASE]);
  const [lab = ''] = course.activities;
  await course.setState(0, 'open');
  const { page, trainee } = await joinCourse(course, 'Eva');
  const { token } = await trainee.enter(lab);
  await setSeed(folder, lab, findSeed());
  await playToWrapUp(api, lab, await DeskClient.open(server.url, token));

  await button(page, /^Enter lab: Lab 1/).click();
  await closeIncident(page);
  await openDebrief(page);
  await page.getByText('If the next attempt has a cause that a debrief has explained').waitFor();
  await button(page, 'Start next attempt').click();
  await expectForfeit(api, lab, [page]);
  expect(await findScreenProblems(page, 'explained cause', '.class-strip')).toEqual([]);
});

it('an explained cause earns no diagnosis points in the next attempt of a graded team lab', async () => {
  const { server, folder } = fixture;
  const api = await signIn(server);
  const course = await CourseClient.create(api, [{ lab: CASE, teams: 2, weight: 1 }]);
  const [lab = ''] = course.activities;
  const members = [await joinCourse(course, 'Anna'), await joinCourse(course, 'Ben')];
  // The pages must not follow the instructor before the seed is fixed.
  for (const { page } of members) await page.goto('about:blank');
  await course.setState(0, 'open');
  await setSeed(folder, lab, findSeed());
  const team: TeamClient[] = [];
  for (const { trainee } of members)
    team.push(await TeamClient.open(server.url, (await trainee.enter(lab)).token));
  const solved = wrappingUpSession(CASE, team[0]?.session.seed ?? expect.fail());
  await playAsTeam(team, { entries: solved.log(), endMs: solved.frame().world.now });
  for (const member of team) member.close();

  const pages = members.map(({ page }) => page);
  for (const page of pages) {
    await page.goto(`${server.url}/#/class/${course.record.pin}`);
    await button(page, /: Lab 1/).click();
    await closeBriefing(page);
  }
  const pageOf = (role: string) =>
    Promise.any(
      pages.map(async (page) => {
        await page.locator('.team-members [data-own=true]').getByText(role).waitFor({ state: 'attached' });
        return page;
      }),
    );
  const [operator, lead] = [await pageOf('Operator'), await pageOf('Incident lead')];
  await closeIncident(lead);
  await operator.getByRole('link', { name: 'View debrief' }).click();
  for (const name of ['Start next attempt', 'Restart']) await button(operator, name).click();
  await expectForfeit(api, lab, pages);
});

it("an explained cause earns no diagnosis points in an LMS course, even in the learner's other browser", async () => {
  const { server, platform, folder, close } = await startLtiSite(true);
  onTestFinished(close);
  const claim = 'https://purl.imsglobal.org/spec/lti/claim/';
  const claims = {
    [`${claim}context`]: { id: 'c1', title: 'Clustering' },
    [`${claim}custom`]: { level: CASE },
  };
  const launch = async () =>
    new URL((await platform.launch({ claims })).headers.get('location') ?? '', server.url).href;
  const [, token = ''] = (await launch()).split('seat=');
  const { seat } = await new InstructorClient(server.url).setToken(token).request<StoredSeat>('GET', 'seat');
  const api = await signIn(server);
  await setSeed(folder, seat.classId, findSeed());
  await playToWrapUp(api, seat.classId, await DeskClient.open(server.url, token));

  const [first, second] = [await newPage(fixture.browser), await newPage(fixture.browser)];
  await first.goto(await launch());
  await closeIncident(first);
  await first.close();
  await second.goto(await launch());
  await second.getByText(RESULT).first().waitFor({ state: 'attached' });
  await openDebrief(second);
  await button(second, 'Start next attempt').click();
  await expectForfeit(api, seat.classId, [second]);
});
