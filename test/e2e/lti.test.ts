import { afterAll, afterEach, expect, it, onTestFinished } from 'vitest';
import { closePages, launchBrowser, newPage, pageProblems, TEST_HOSTS_FLAG } from '../support/browser.ts';
import { Candidate } from '../support/class/candidate.ts';
import { startLtiSite } from '../support/class/lti-browser.ts';
import { closeBriefing } from '../support/class/pages.ts';
import { setSpeed } from '../support/play/controls.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

/** The LMS is on a different site from the class server, so the embedded level receives no cookies. */
const HOST = 'lms.test';

const [{ server, platform, close }, browser] = await Promise.all([
  startLtiSite(true),
  launchBrowser(TEST_HOSTS_FLAG, '--test-third-party-cookie-phaseout'),
]);
afterEach(() => closePages(browser));
afterAll(close);
afterAll(() => browser.close());

it('an anonymous learner plays in a course frame, chooses a name and keeps their seat after a reload', async () => {
  const page = await newPage(browser);
  await page.goto(`${platform.url.replace('127.0.0.1', HOST)}/course`);
  const frame = page.frameLocator('iframe');
  await closeBriefing(frame);
  await frame.getByText('Progress synced').waitFor();
  await frame.getByText('Joined as #1').waitFor();
  await frame.getByRole('button', { name: 'Choose a name' }).click();
  await frame.getByLabel('Your name').fill('Cleo');
  await page.keyboard.press('Enter');
  await frame.getByText('Joined as Cleo').waitFor();
  expect(page.frames()[1]?.url()).toMatch(/#\/class\/\d{6}$/);
  await page.reload();
  await frame.getByText('Joined as Cleo').waitFor();
  expect(pageProblems(page)).toEqual([]);
});

it('restarting a level starts a new attempt instead of restoring the old one from the server', async () => {
  const page = await newPage(browser);
  const launched = await platform.launch({ claims: { sub: 'learner-2' } });
  await page.goto(new URL(launched.headers.get('location') ?? '', launched.url).href);
  await closeBriefing(page);
  await page.getByText('Progress synced').waitFor();
  const clock = page.getByRole('banner').getByRole('definition').first();
  const beginning = await clock.textContent();
  const fetchSeat = async () => {
    const [, token] = (launched.headers.get('location') ?? '').split('seat=');
    return (
      await fetch(`${server.url}/class/seat`, { headers: { authorization: `Bearer ${token}` } })
    ).json();
  };
  await setSpeed(page, '60×');
  await expect.poll(fetchSeat, { timeout: 30_000 }).not.toMatchObject({ now: 0 });
  await page.getByRole('button', { name: 'Menu' }).click();
  await page.getByText('Restart level').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Restart', exact: true }).click();
  await expect.poll(fetchSeat, { timeout: 30_000 }).toMatchObject({ kept: { attempt: 2 }, now: 0 });
  await closeBriefing(page);
  expect(await clock.textContent()).toBe(beginning);
  await page.context().close();
});

it('a failed launch shows the reason', async () => {
  const page = await newPage(browser);
  const answer = await page.goto(`${server.url}/lti/launch`);
  expect(answer?.status()).toBe(401);
  await page.getByText('Go back to your course and open the link again.').waitFor();
  await page.goto(`${server.url}/#/class?problem=wrongDeployment`);
  await page.getByText('a deployment that is not registered with the class server').waitFor();
  expect(await findScreenProblems(page, 'no launch')).toEqual([]);
});

it('a launch works in a frame that has neither cookies nor session storage', async () => {
  const page = await newPage(browser);
  await page.addInitScript(`if (location.pathname.startsWith('/lti/'))
    Object.defineProperty(window, 'sessionStorage', { get() { throw new DOMException('', 'SecurityError'); } });`);
  await page.goto(`${platform.url.replace('127.0.0.1', HOST)}/course`);
  await page
    .frameLocator('iframe')
    .getByText(/^Joined as /)
    .waitFor();
  expect(await page.context().cookies()).toEqual([]);
  expect(await page.frames()[1]?.evaluate('window.name')).toBe('');
  await page.context().close();
});

it('a launch cannot be completed in a different browser', async () => {
  const page = await newPage(browser);
  await page.goto((await platform.logIn()).headers.get('location') ?? '');
  await page.getByText('This launch request did not originate in this browser.').waitFor();
  await page.context().close();
});

it('an instructor outside a course is warned of a missing grade column, can preview the level and must sign in', async () => {
  const claims = {
    sub: 'teacher',
    'https://purl.imsglobal.org/spec/lti/claim/roles': ['Instructor'],
    'https://purl.imsglobal.org/spec/lti-ags/claim/endpoint': undefined,
  };
  platform.browserLaunch = { claims };
  onTestFinished(() => {
    platform.browserLaunch = {};
  });
  const page = await newPage(browser);
  await page.goto(`${server.url}/lti/login?${new URLSearchParams({ iss: platform.url, login_hint: 't' })}`);
  await page.getByText('This link has no grade column').waitFor();
  expect(await findScreenProblems(page, 'instructor launch')).toEqual([]);
  const signIn = page.context().waitForEvent('page');
  await page.getByRole('link', { name: 'Sign in as instructor' }).press('Enter');
  await (await signIn).getByLabel('Password').waitFor();
  await page.getByRole('link', { name: 'Preview level' }).press('Enter');
  await page.getByRole('button', { name: 'Enter the rack room' }).waitFor();
  await page.context().close();
});

it('an instructor outside a course learns of an undelivered grade, and finds it on the dashboard', async () => {
  const claim = 'https://purl.imsglobal.org/spec/lti/claim/';
  const exam = {
    [`${claim}resource_link`]: { id: 'no-course', title: 'Entry test' },
    [`${claim}custom`]: { exam: 'clusters-in-brief' },
  };
  platform.rejectionStatus = 422;
  onTestFinished(() => {
    platform.rejectionStatus = 0;
  });
  const launch = async (claims: object) =>
    (await platform.launch({ claims: { ...exam, ...claims } })).headers.get('location') ?? '';
  const erin = new Candidate(server.url, 'Erin');
  await erin.setToken((await launch({ sub: 'erin', name: 'Erin' })).split('seat=')[1] ?? '').begin();
  await erin.act(0, { act: 'finish' });
  const launchAsTeacher = () => launch({ sub: 'teacher', [`${claim}roles`]: ['Instructor'] });
  await expect.poll(launchAsTeacher, { interval: 1000, timeout: 30_000 }).toContain('undelivered');

  const page = await newPage(browser);
  await page.goto(await launchAsTeacher());
  await page.getByText('1 grade has not reached your learning platform').waitFor();
  const opening = page.context().waitForEvent('page');
  await page.getByRole('link', { name: 'Sign in as instructor' }).press('Enter');
  const dashboard = await opening;
  await dashboard.getByLabel('Password').fill(server.password);
  await dashboard.keyboard.press('Enter');
  await dashboard.getByText('Erin, Entry test: 0%').waitFor();
  expect(await findScreenProblems(dashboard, 'undelivered grades without a course')).toEqual([]);
  platform.rejectionStatus = 0;
  await dashboard.getByRole('button', { name: 'Resend grades' }).press('Enter');
  await dashboard.getByText('No undelivered grades remain').waitFor();
  await page.context().close();
});

it("an instructor's launch opens the course's gradebook, after any problem with grades", async () => {
  const claim = 'https://purl.imsglobal.org/spec/lti/claim/';
  const course = {
    [`${claim}context`]: { id: 'c1', title: 'Clustering 101' },
    [`${claim}resource_link`]: { id: 'in-course' },
  };
  await platform.launch({ claims: { ...course, sub: 'dana', name: 'Dana' } });
  const claims = { ...course, sub: 'teacher', [`${claim}roles`]: ['Instructor'] };
  platform.browserLaunch = { claims };
  onTestFinished(() => {
    platform.browserLaunch = {};
  });
  const page = await newPage(browser);
  await page.goto(`${platform.url.replace('127.0.0.1', HOST)}/course`);
  await page.frameLocator('iframe').getByRole('rowheader', { name: 'Dana' }).waitFor();
  expect(page.frames()[1]?.url()).toMatch(/#\/trainer\/[\w-]+\/course$/);

  const noColumn = { ...claims, 'https://purl.imsglobal.org/spec/lti-ags/claim/endpoint': undefined };
  const address = (await platform.launch({ claims: noColumn })).headers.get('location') ?? '';
  await page.goto(address);
  await page.getByText('This link has no grade column').waitFor();
  expect(page.url()).not.toContain('signIn');
  await page.getByRole('link', { name: 'Open gradebook' }).press('Enter');
  await page.getByRole('heading', { name: 'Clustering 101' }).waitFor();

  platform.rejectionStatus = 422;
  const exam = {
    [`${claim}resource_link`]: { id: 'exam', title: 'Final exam' },
    [`${claim}custom`]: { exam: 'clusters-in-brief' },
  };
  const launched = await platform.launch({ claims: { ...course, ...exam, sub: 'dana', name: 'Dana' } });
  const dana = new Candidate(server.url, 'Dana');
  await dana.setToken(launched.headers.get('location')?.split('seat=')[1] ?? '').begin();
  await dana.act(0, { act: 'finish' });
  await page.getByText('Dana, Final exam: 0%').waitFor();
  expect(await findScreenProblems(page, 'undelivered grades')).toEqual([]);
  await page.getByRole('button', { name: 'Resend grades' }).press('Enter');
  await page.getByText('The grades are being sent again.').waitFor();
  platform.rejectionStatus = 0;
  await page.keyboard.press('Enter');
  await page.getByText('No undelivered grades remain').waitFor();
  await page.getByRole('link', { name: 'Teach', exact: true }).press('Enter');
  await page.getByText(/^Expires on /).waitFor();
  expect(pageProblems(page)).toEqual([]);
  await page.goto(address);
  await page.getByText('You could not be signed in.').waitFor();
  await page.context().close();
});
