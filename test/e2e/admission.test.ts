import type { NetworkInterfaceInfo } from 'node:os';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest';
import { formatJoinLink } from '../../src/app/classroom/trainee/join-link.ts';
import { createClassroomStaticHandler } from '../../src/cli/game-server.ts';
import { readJsonFixture } from '../released/fixtures.ts';
import { closePages, newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { CourseClient } from '../support/class/course.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { findInMenu, joinClass, openCoursePage, tabAndPress } from '../support/class/pages.ts';
import { outcomeOf, startTestServer, type TestServer } from '../support/class/test-server.ts';
import { seedBrowserStore } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

const QUIZ = { quiz: 'Quiz', topics: ['70-223.cluster-service'], questions: 3, minutes: 30 };

/** The test browser resolves these names to loopback, so they stand in for the addresses of two adapters. */
const adapter = (address: string) =>
  [{ address, mac: '3c:52:82:00:00:01', family: 'IPv4', internal: false }] as NetworkInterfaceInfo[];
const ADAPTERS = { 'Company VPN': adapter('vpn.test'), 'Wi-Fi': adapter('class.test') };

let server: TestServer;
let networkUrl: string;

beforeAll(async () => {
  server = await startTestServer({
    serveFile: createClassroomStaticHandler(),
    getNetworkInterfaces: () => ADAPTERS,
  });
  const port = Number(new URL(server.url).port);
  vi.spyOn(server.app.server, 'address').mockReturnValue({ address: '0.0.0.0', family: 'IPv4', port });
  networkUrl = `http://class.test:${port}`;
});
afterEach(async () => closePages(await workerBrowser()));
afterAll(() => server.close());

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
const press = (page: Page, name: string | RegExp) => tabAndPress(button(page, name));
const pressInDialog = (page: Page, name: string) =>
  tabAndPress(page.getByRole('dialog').getByRole('button', { name, exact: true }));
const heading = (page: Page, name: string | RegExp) => page.getByRole('heading', { name });
const expectClean = async (page: Page, screen: string) =>
  expect(await findScreenProblems(page, screen)).toEqual([]);

async function signIn(page: Page, url: string): Promise<Page> {
  await page.goto(url);
  await page.getByLabel('Password').fill(server.password);
  await page.keyboard.press('Enter');
  return page;
}

async function createCourse(names: readonly string[]): Promise<CourseClient> {
  const course = await CourseClient.create(server.trainer, [QUIZ]);
  await server.trainer.request('POST', `${course.path}/roster`, { names });
  await course.setState(0, 'open');
  return course;
}

it('a roster joins by slip, by code and by admission', async () => {
  const browser = await workerBrowser();
  const course = await createCourse(['Anna', 'Ben', 'Cleo', 'Jörg & Co']);
  const { id, pin } = course.record;
  const teacher = await signIn(await newPage(browser), `${server.url}/#/trainer/${id}/teach`);
  await teacher.getByRole('img', { name: `QR code for ${networkUrl}/#/class/${pin}` }).waitFor();
  await openCoursePage(teacher, 'People');
  await tabAndPress(teacher.getByRole('link', { name: 'Print slips' }));
  const slip = teacher.getByRole('listitem').filter({ hasText: 'Anna' });
  await slip.waitFor();
  const [address, , code = ''] = await slip.locator('dd').allTextContents();
  expect(address).toBe(`${networkUrl}/`);
  await expectClean(teacher, 'slips');
  await tabAndPress(teacher.getByRole('link', { name: 'Back to course' }));

  const joerg = await newPage(browser);
  await joerg.goto(
    formatJoinLink(networkUrl, pin, { name: 'Jörg & Co', code: await course.codeOf('Jörg & Co') }),
  );
  await joerg.getByText('the name “Jörg & Co”').waitFor();
  expect(joerg.url()).toBe(`${networkUrl}/#/class/${pin}`);

  const anna = await joinClass(await newPage(browser), { url: networkUrl }, pin, 'Anna');
  await anna.getByLabel('Personal code').fill(code);
  await expectClean(anna, 'join with a code');
  await anna.getByLabel('Personal code').press('Enter');
  await heading(anna, 'Your personal code').waitFor();

  const waiting: Page[] = [];
  for (const name of ['Ben', 'Cleo', 'Dora']) {
    const page = await joinClass(await newPage(browser), { url: networkUrl }, pin, name);
    await press(page, 'Ask the instructor to admit me');
    const number = (await page.getByText(/^Your number/).textContent())?.slice(-3);
    await teacher.getByText(`${name} (number ${number})`).waitFor();
    waiting.push(page);
  }
  const [ben = anna, cleo = anna, dora = anna] = waiting;
  await expectClean(dora, 'waiting for admission');
  await expectClean(teacher, 'requests for admission');
  await press(teacher, 'Admit 2 from the roster');
  for (const page of [ben, cleo]) await heading(page, 'Your personal code').waitFor();
  await press(teacher, /^Deny Dora/);
  await heading(dora, 'Your request was not approved').waitFor();

  await teacher.getByLabel('Network adapter').selectOption({ index: 1 });
  await teacher.getByRole('img', { name: /^QR code for http:\/\/vpn\.test/ }).waitFor();
  await teacher.getByLabel('Network adapter').selectOption(`${networkUrl}/`);
  await teacher.getByRole('img', { name: /^QR code for http:\/\/class\.test/ }).waitFor();
  expect(pageProblems(teacher)).toEqual([]);
});

it('a replaced code signs a trainee out without losing an unsynced answer, and signing out ends the token', async () => {
  const browser = await workerBrowser();
  const course = await createCourse(['Anna']);
  const { id, pin } = course.record;
  const anna = await newPage(browser);
  await anna.goto(formatJoinLink(networkUrl, pin, { name: 'Anna', code: await course.codeOf('Anna') }));
  await press(anna, /^Take quiz/);
  await press(anna, 'Start quiz');
  await anna
    .getByText(/ 1 of 3/)
    .first()
    .waitFor();
  await anna.route('**/class/exam/**', (route) => route.abort());
  await press(anna, /^Next/);
  await anna
    .getByText(/ 2 of 3/)
    .first()
    .waitFor();

  const teacher = await signIn(await newPage(browser), `${server.url}/#/trainer/${id}/people`);
  await (await findInMenu(teacher, 'Anna', 'Replace personal code')).press('Enter');
  await pressInDialog(teacher, 'Replace code');
  const code = (await teacher.getByRole('dialog').locator('code').textContent()) ?? '';
  await anna.unroute('**/class/exam/**');
  await heading(anna, 'You have been signed out').waitFor();
  await tabAndPress(anna.getByRole('link', { name: 'Return to your course' }));
  await anna.getByLabel('Your name').fill('Anna');
  await anna.keyboard.press('Enter');
  await anna.getByLabel('Personal code').fill(code);
  await anna.keyboard.press('Enter');

  await press(anna, 'Sign out');
  await anna.getByText('Some of your work in Quiz: Quiz might not have reached the server').waitFor();
  await pressInDialog(anna, 'Cancel');
  await press(anna, /^Continue/);
  await anna
    .getByText(/ 2 of 3/)
    .first()
    .waitFor();
  const synced = () => server.store.db.selectFrom('exam_acts').select('seq').execute();
  await expect.poll(synced).not.toEqual([]);

  const request = anna.waitForRequest('**/class/course');
  await anna.goto(`${networkUrl}/#/class/${pin}`);
  const token = (await (await request).headerValue('authorization'))?.replace('Bearer ', '') ?? '';
  const readCourse = () =>
    outcomeOf(new InstructorClient(server.url).setToken(token).request('GET', 'course'));
  expect(await readCourse()).toBe('ok');
  await press(anna, 'Sign out');
  await pressInDialog(anna, 'Sign out');
  await anna.getByLabel('Your name').waitFor();
  expect(await readCourse()).toBe('404 noSeat');
});

it("the instructor's page moves to loopback with the custom levels of release 1.1.0", async () => {
  const page = await newPage(await workerBrowser());
  await page.goto(`${networkUrl}/#/settings`);
  await heading(page, 'Settings').waitFor();
  const profile = readJsonFixture<Record<string, object>>('15/browser.json');
  const keys = Object.keys(profile).filter((key) => /^(?:own-levels|level:)/.test(key));
  for (const key of keys) await seedBrowserStore(page, key, profile[key]);
  await page.goto('about:blank');
  await page.goto(`${networkUrl}/#/trainer`);
  await page.waitForURL(`${server.url}/#/trainer`);
  await page.getByLabel('Password').waitFor();
  await page.goto(
    `${server.url}/#/brief/${keys.find((key) => key.startsWith('level:'))?.slice('level:'.length)}`,
  );
  await page.getByText('One storage path is down.').first().waitFor();
});

it('another computer is not asked for a password over plain HTTP', async () => {
  const page = await newPage(await workerBrowser());
  await page.setExtraHTTPHeaders({ 'x-forwarded-for': '192.0.2.50' });
  await page.goto(`${networkUrl}/#/trainer`);
  await page.getByText('Sign in on the computer that runs the class server').waitFor();
  expect(await page.getByLabel('Password').count()).toBe(0);
});

it('a new exam session gives each candidate different tasks', async () => {
  const page = await signIn(await newPage(await workerBrowser()), `${server.url}/#/trainer/new/exam`);
  expect(await page.getByRole('radio', { name: 'Different for each candidate' }).isChecked()).toBe(true);
});
