import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, inject, it, onTestFinished } from 'vitest';
import type { NewClassRequest, PlannedActivity } from '#classroom';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { CourseClient } from '../support/class/course.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { closeBriefing, joinClass, signInAsInstructor } from '../support/class/pages.ts';
import { ServerProcess } from '../support/class/server-process.ts';
import { findFreePort } from '../support/free-port.ts';
import { menuButton, setSpeed, skipAhead } from '../support/play/controls.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

let server: ServerProcess;
let browser: Browser;
let api: InstructorClient;
const folder = mkdtempSync(join(tmpdir(), 'cluster-room-seat-'));

beforeAll(async () => {
  // Global setup has already built the game files that the server hosts.
  expect(inject('baseUrl')).not.toBe('');
  server = new ServerProcess(await findFreePort(), ['--data', folder]);
  [browser] = await Promise.all([workerBrowser(), server.start()]);
  api = new InstructorClient(server.url);
  await api.signIn(server.password);
});

afterAll(async () => {
  await server.kill();
  rmSync(folder, { recursive: true, force: true });
});

const button = (within: Page | Locator, name: string | RegExp) => within.getByRole('button', { name });

async function openPage(): Promise<Page> {
  const page = await newPage(browser);
  onTestFinished(() => page.context().close());
  return page;
}

async function openClass(request: Partial<NewClassRequest> = {}) {
  const { id, pin } = await api.createClass(request);
  let sent = 0;
  const say = (text: string) => api.sendCommand(id, { id: `say-${++sent}`, to: 'all', at: null, say: text });
  return { id, pin, say };
}

async function openCommandPrompt(page: Page, node: string): Promise<Locator> {
  await page.getByRole('button', { name: `${node} screen`, exact: true }).click();
  await page.getByRole('button', { name: 'Command Prompt', exact: true }).first().dblclick();
  const prompt = page.getByLabel(new RegExp(`^Command line on ${node}`));
  await prompt.click();
  return prompt;
}

async function openDebrief(page: Page): Promise<void> {
  await button(page, /Menu/).click();
  await page.getByRole('menuitem', { name: 'Interim debrief' }).click();
  await page.locator('.moment-room .room').waitFor();
}

it('a message appears above the briefing, a console and the debrief until it is acknowledged', async () => {
  const { id, pin, say } = await openClass();
  const anna = await joinClass(await openPage(), server, pin, 'Anna');
  const alert = (text: string) => anna.getByRole('alert').getByText(text);
  await anna.locator('dialog .briefing-sheet').waitFor();
  await say('Read the briefing first.');
  await alert('Read the briefing first.').waitFor();
  expect(await findScreenProblems(anna, 'message over briefing')).toEqual([]);
  await button(anna, 'Got it').click();
  await closeBriefing(anna);

  const prompt = await openCommandPrompt(anna, 'NODE1');
  await anna.keyboard.type('cluster ');
  await say('Check the groups.');
  await alert('Check the groups.').waitFor();
  await anna.keyboard.type('gr');
  await anna.keyboard.press('F8');
  await anna.keyboard.press('Enter');
  await alert('Check the groups.').waitFor({ state: 'detached' });
  await anna.keyboard.type('oup');
  expect(await prompt.inputValue()).toBe('cluster group');
  await say('Ten minutes left.');
  await alert('Ten minutes left.').waitFor();
  expect(await findScreenProblems(anna, 'message over console')).toEqual([]);

  await skipAhead(anna);
  await openDebrief(anna);
  await expect.poll(async () => (await api.desks(id))[0]?.row?.now).toBeGreaterThan(0);
  await anna.reload();
  await anna.getByText('Progress synced').waitFor();
  await say('We will compare results next.');
  await alert('We will compare results next.').waitFor();
  expect(await anna.getByRole('alert').locator('p').allTextContents()).toEqual([
    'We will compare results next.',
    'Ten minutes left.',
  ]);
  await anna.getByRole('button', { name: 'Practice from selected time' }).waitFor();
  expect(await findScreenProblems(anna, 'message over debrief')).toEqual([]);
  await button(anna, 'Got it').click();

  await button(anna, 'Start next attempt').click();
  await anna.getByRole('dialog').getByRole('button', { name: 'Restart', exact: true }).click();
  await closeBriefing(anna);
  await expect.poll(async () => (await api.desks(id))[0]?.attempt).toBe(2);
  expect(pageProblems(anna)).toEqual([]);
});

it('the instructor sees the open console, and closing their tab returns control', async () => {
  const { id, pin } = await openClass();
  const anna = await joinClass(await openPage(), server, pin, 'Anna');
  await closeBriefing(anna);
  const instructor = await signInAsInstructor(browser, server);
  await instructor.goto(`${server.url}/#/trainer/${id}`);
  await instructor.getByRole('link', { name: 'Instructor notes' }).waitFor();
  await instructor.getByRole('link', { name: 'Watch Anna' }).click();
  await instructor.getByText('Open screen: Rack room').waitFor();
  await openCommandPrompt(anna, 'NODE2');
  await instructor.getByText('Open screen: Command Prompt on NODE2').waitFor();
  expect(await findScreenProblems(instructor, 'watch')).toEqual([]);
  await openDebrief(anna);
  await instructor.getByText('Open screen: Debrief').waitFor();
  await anna.getByRole('link', { name: 'Continue' }).click();

  await button(instructor, 'Request control').click();
  await button(anna, 'Allow').waitFor();
  expect(await findScreenProblems(anna, 'control request')).toEqual([]);
  await button(anna, 'Allow').click();
  await instructor.getByText('You have control.').waitFor();
  await instructor.context().close();
  await anna.getByText('The instructor has control.').waitFor({ state: 'detached' });
  await expect.poll(async () => (await api.desks(id))[0]?.isLent).toBe(false);
});

it('a trainee who joins a running shared clock sees the briefing first', async () => {
  const { id, pin } = await openClass({ clock: 'class' });
  await api.sendCommand(id, { id: 'start', to: 'all', at: null, pace: 60 });
  const anna = await joinClass(await openPage(), server, pin, 'Anna');
  await anna.getByRole('dialog').getByText('The instructor controls the clock').waitFor();
  await expect.poll(async () => (await api.desks(id))[0]?.row?.now).toBeGreaterThan(0);
  await closeBriefing(anna);
});

/** Creates a course with one open lab, and enters that lab in a browser. */
async function enterLab(page: Page, lab: PlannedActivity) {
  const course = await CourseClient.create(api, [lab]);
  await course.setState(0, 'open');
  const anna = await joinClass(page, server, course.record.pin, 'Anna');
  await button(anna, /^Enter lab/).click();
  return { course, anna, id: course.activities[0] ?? '' };
}

async function listAids(page: Page): Promise<readonly string[]> {
  await page.getByRole('heading', { name: 'Objectives' }).waitFor();
  await menuButton(page, 'help').click();
  await page.getByRole('menuitem', { name: 'Briefing' }).waitFor();
  const aids = {
    hints: page.getByRole('menuitem', { name: /^Hint/ }),
    coach: page.getByRole('menuitem', { name: /Guide me|coach/ }),
    clusterView: page.locator('.room-bar, .stage-cluster, .stage-status, .cluster-view'),
  };
  const found: string[] = [];
  for (const [name, locator] of Object.entries(aids)) if ((await locator.count()) > 0) found.push(name);
  await page.keyboard.press('Escape');
  return found;
}

it('a lab’s options apply when they change between visits, offline and on the interim debrief', async () => {
  const { course, anna, id } = await enterLab(await openPage(), { lab: '01-first-cluster', attempts: 2 });
  await closeBriefing(anna);
  await anna.getByText('2 graded attempts left').waitFor();
  expect(await listAids(anna)).toEqual(['hints', 'coach', 'clusterView']);
  await setSpeed(anna, '10×');
  await expect.poll(async () => (await api.desks(id))[0]?.row?.now).toBeGreaterThan(20_000);

  await course.update(0, { settings: { hints: false, coach: false, clusterView: false, dueAt: Date.now() } });
  await anna.reload();
  await anna.getByText('The due date has passed.').waitFor();
  expect(await listAids(anna)).toEqual([]);
  expect(await findScreenProblems(anna, 'lab without aids')).toEqual([]);

  await anna.route(`${server.url}/class/**`, (route) => route.abort());
  await anna.reload();
  await anna.getByText('Turned off in this lab: hints, coach, cluster view').waitFor();
  expect(await listAids(anna)).toEqual([]);
  await openDebrief(anna);
  expect(await anna.locator('.room-bar, .stage-cluster, .stage-status, .cluster-view').count()).toBe(0);
});

it('a real-time lab starts its clock after the briefing, and the server verifies the run', async () => {
  const page = await openPage();
  await page.clock.install();
  const { anna, id } = await enterLab(page, { lab: '28-the-red-light', realTime: true });
  await anna.getByText('The clock starts when you close the briefing').waitFor();
  const clock = anna.locator('.top-clock dd');
  const startTime = await clock.textContent();
  await anna.clock.runFor(1500);
  expect(await clock.textContent()).toBe(startTime);
  await expect.poll(() => api.desks(id)).toMatchObject([{ doubt: null, row: { now: 0 } }]);
  await closeBriefing(anna);
  await expect.poll(async () => (await api.desks(id))[0]?.row?.now).toBeGreaterThan(0);
  expect(await anna.locator('.top-pause').count()).toBe(0);
  expect(await api.desks(id)).toMatchObject([{ doubt: null }]);
});

it('a lab that is assigned on your own hides its steps, and the server verifies the request for them', async () => {
  const { anna, id } = await enterLab(await openPage(), { lab: '70-patch-with-a-drain', onYourOwn: true });
  await anna.getByRole('dialog').getByText('The run ends after').waitFor();
  expect(await anna.locator('body').innerHTML()).not.toContain('Update and resume one node');
  await closeBriefing(anna);
  await anna.getByRole('region', { name: 'Request' }).waitFor();
  await menuButton(anna, 'help').click();
  await anna.getByRole('menuitem', { name: 'Show the steps' }).click();
  expect(await listAids(anna)).toEqual(['hints', 'clusterView']);
  await anna.locator('.top-pause').click();
  await expect.poll(async () => (await api.desks(id))[0]?.row?.now).toBeGreaterThan(0);
  expect(await api.desks(id)).toMatchObject([{ doubt: null }]);
});
