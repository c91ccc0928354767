import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, inject, it, onTestFinished } from 'vitest';
import { launch, newPage, pageProblems } from '../support/browser.ts';
import { LtiPlatform } from '../support/class/lti-platform.ts';
import { ServerProcess } from '../support/class/server-process.ts';
import { lookAt } from '../support/screens/looker.ts';
import { freePort } from '../support/serve-built-app.ts';

/** Another site than the class server: its page shows the level in a frame that gets no cookies. */
const HOST = 'lms.test';

const folder = mkdtempSync(join(tmpdir(), 'cluster-room-lti-'));
let server: ServerProcess;
let platform: LtiPlatform;
let browser: Browser;

beforeAll(async () => {
  // The game has been built by then: the server hands out the same files.
  expect(inject('baseUrl')).not.toBe('');
  server = new ServerProcess(await freePort(), ['--data', folder]);
  platform = new LtiPlatform(await freePort(), `${server.url}/`);
  writeFileSync(join(folder, 'lti.json'), JSON.stringify(platform.settings()));
  [browser] = await Promise.all([
    launch(`--host-resolver-rules=MAP ${HOST} 127.0.0.1`, '--test-third-party-cookie-phaseout'),
    server.start(),
    platform.open(),
  ]);
});

afterAll(async () => {
  await browser.close();
  await server.kill();
  await platform.close();
  rmSync(folder, { recursive: true, force: true });
});

it('a learner without a name plays in a frame of his course, chooses a name and comes back to his seat', async () => {
  const page = await newPage(browser);
  await page.goto(`${platform.url.replace('127.0.0.1', HOST)}/course`);
  const frame = page.frameLocator('iframe');
  await frame.getByText('Progress synced').waitFor();
  await frame.getByText('You are #1').waitFor();
  await frame.getByRole('button', { name: 'Choose a name' }).click();
  await frame.getByLabel('Your name').fill('Cleo');
  await page.keyboard.press('Enter');
  await frame.getByText('You are Cleo').waitFor();
  expect(page.frames()[1]?.url()).toMatch(/#\/class\/\d{6}$/);
  await page.reload();
  await frame.getByText('You are Cleo').waitFor();
  expect(pageProblems(page)).toEqual([]);
});

it('a learner who gives his run up gets a new one, and not the old one back from the server', async () => {
  const page = await newPage(browser);
  const launched = await platform.launch({ claims: { sub: 'learner-2' } });
  await page.goto(new URL(launched.headers.get('location') ?? '', launched.url).href);
  await page.getByText('Progress synced').waitFor();
  const clock = page.getByRole('banner').getByRole('definition').first();
  const beginning = await clock.textContent();
  const seatToldOf = async () => {
    const [, token] = (launched.headers.get('location') ?? '').split('seat=');
    return (
      await fetch(`${server.url}/class/seat`, { headers: { authorization: `Bearer ${token}` } })
    ).json();
  };
  await page.getByRole('radio', { name: '60 times' }).click();
  await expect.poll(seatToldOf, { timeout: 30_000 }).not.toMatchObject({ now: 0 });
  await page.getByRole('button', { name: 'Menu' }).click();
  await page.getByText('Restart level').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Start again' }).click();
  await expect.poll(seatToldOf, { timeout: 30_000 }).toMatchObject({ kept: { attempt: 2 }, now: 0 });
  expect(await clock.textContent()).toBe(beginning);
  await page.context().close();
});

it('a launch that leads nowhere ends at a page that says why', async () => {
  const page = await newPage(browser);
  const answer = await page.goto(`${server.url}/lti/launch`);
  expect(answer?.status()).toBe(401);
  await page.getByText('Go back to your course and open the link again.').waitFor();
  await page.goto(`${server.url}/#/class?problem=wrongDeployment`);
  await page.getByText('a deployment that the class server does not know').waitFor();
  expect(await lookAt(page, 'no launch')).toEqual([]);
});

it('a launch works in a frame that has neither cookies nor session storage', async () => {
  const page = await newPage(browser);
  await page.addInitScript(`if (location.pathname.startsWith('/lti/'))
    Object.defineProperty(window, 'sessionStorage', { get() { throw new DOMException('', 'SecurityError'); } });`);
  await page.goto(`${platform.url.replace('127.0.0.1', HOST)}/course`);
  await page
    .frameLocator('iframe')
    .getByText(/^You are /)
    .waitFor();
  expect(await page.context().cookies()).toEqual([]);
  expect(await page.frames()[1]?.evaluate('window.name')).toBe('');
  await page.context().close();
});

it('a launch cannot be completed in a different browser', async () => {
  const page = await newPage(browser);
  await page.goto((await platform.logIn()).headers.get('location') ?? '');
  await page.getByText('This launch was not started in this browser.').waitFor();
  await page.context().close();
});

it('a teacher sees the missing grade column, can preview the level and still needs the password', async () => {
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
  expect(await lookAt(page, 'instructor launch')).toEqual([]);
  const signIn = page.context().waitForEvent('page');
  await page.getByRole('link', { name: 'Sign in as instructor' }).press('Enter');
  await (await signIn).getByLabel('Password').waitFor();
  await page.getByRole('link', { name: 'Preview level' }).press('Enter');
  await page.getByRole('button', { name: 'Enter the room' }).waitFor();
  await page.context().close();
});
