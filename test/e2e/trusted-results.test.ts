import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { isPerformanceTask } from '#exam';
import { getBuiltInLevel } from '../levels/support.ts';
import { closePages, keepOpen, newPage, workerBrowser } from '../support/browser.ts';
import { Candidate } from '../support/class/candidate.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import {
  closeBriefing,
  joinClass,
  openStandaloneForm,
  readDisplayedPin,
  signInAsInstructor,
} from '../support/class/pages.ts';
import { ServerProcess } from '../support/class/server-process.ts';
import { solvedLab } from '../support/class/solution.ts';
import { questionBank } from '../support/class/test-server.ts';
import { advanceClockUntil } from '../support/fake-clock.ts';
import { findFreePort } from '../support/free-port.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

const folder = mkdtempSync(join(tmpdir(), 'cluster-room-'));
let server: ServerProcess;
let api: InstructorClient;
let browser: Browser;
let instructor: Page;

beforeAll(async () => {
  server = new ServerProcess(await findFreePort(), ['--data', folder]);
  await server.start();
  api = new InstructorClient(server.url);
  await api.signIn(server.password);
  browser = await workerBrowser();
  instructor = await signInAsInstructor(browser, server);
  keepOpen(instructor);
});
beforeEach(async () => {
  await closePages(browser);
  await instructor.goto(`${server.url}/#/trainer`);
});

afterAll(async () => {
  await instructor.context().close();
  await server.kill();
  rmSync(folder, { recursive: true, force: true });
});

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).last().press('Enter');
const confirm = (page: Page, name: string) =>
  page.getByRole('dialog').getByRole('button', { name }).press('Enter');
const joinAs = async (pin: string, name: string) => joinClass(await newPage(browser), server, pin, name);

async function openClass() {
  const created = await api.createClass();
  await instructor.goto(`${server.url}/#/trainer/${created.id}`);
  const anna = await joinAs(created.pin, 'Anna');
  await closeBriefing(anna);
  await anna.getByText('Progress synced').waitFor();
  return { ...created, anna };
}

/** Answers every question correctly, then moves the seat to a browser. */
async function finishedCandidate(pin: string): Promise<Page> {
  const candidate = await Candidate.start(server.url, pin, 'Carla');
  await candidate.answerAll(0, questionBank().items);
  await candidate.submitLabs((id, seed) =>
    isPerformanceTask(id)
      ? solvedLab(getBuiltInLevel(id), seed)
      : { entries: [], now: 1, hash: '0'.repeat(16) },
  );
  await candidate.act(0, { act: 'finish' });
  const page = await newPage(browser);
  await page.clock.install();
  await joinClass(page, server, pin, 'Carla');
  await press(instructor, /^Admit/);
  return page;
}

it('the instructor sees an abandoned attempt and its fault', async () => {
  const { id, anna } = await openClass();
  await expect.poll(async () => (await api.desks(id))[0]?.heard).toBeTruthy();
  await api.sendCommand(id, {
    id: 'fault',
    to: 'all',
    at: null,
    do: { type: 'injectFault', fault: 'power', target: { kind: 'node', node: 'NODE1' } },
  });
  await instructor.getByRole('cell', { name: 'outage' }).waitFor();
  await press(anna, /Menu/);
  await anna.getByRole('menuitem', { name: 'Restart level' }).press('Enter');
  await confirm(anna, 'Restart');
  await press(instructor, '2 attempts by Anna');
  await instructor.getByText(/Attempt 1: restarted or undone.*Injected faults:\s1/).waitFor();
  await instructor.getByText(/Attempt 2: in progress.*Injected faults:\s0/).waitFor();
  await anna.close();
  expect(await findScreenProblems(instructor, 'attempts')).toEqual([]);
  await instructor.getByRole('link', { name: 'Open debrief Attempt 1' }).press('Enter');
  await instructor.getByRole('heading', { name: 'Level not completed' }).waitFor();
  await instructor.getByText('This debrief is written for the trainee').waitFor();
  // The cause's name and component, not its ID.
  await instructor
    .getByText(/This cause was still open at the end: [A-Z][^.]+ \(\w+\)\./)
    .first()
    .waitFor();
  expect(await findScreenProblems(instructor, 'unfinished-attempt')).toEqual([]);
  await instructor.getByRole('link', { name: 'Close debrief for Anna (attempt 1)' }).press('Enter');
  const [file] = await Promise.all([instructor.waitForEvent('download'), press(instructor, 'Export CSV')]);
  expect(readFileSync(await file.path(), 'utf8')).toMatch(
    /,2,"Attempt 1: restarted or undone, .*injected faults: 1"/,
  );
});

it('both trainees keep their seats when a request for a name in use is denied', async () => {
  const { pin, anna } = await openClass();
  await api.request('POST', 'join', { pin, name: 'Bert' });
  await joinClass(anna, server, pin, 'bert');
  await instructor.getByRole('button', { name: 'Deny Bert' }).waitFor();
  await instructor.getByRole('row', { name: /Bert.*not started/ }).waitFor();
  expect(await findScreenProblems(instructor, 'seat request')).toEqual([]);
  await press(instructor, 'Deny Bert');
  await anna.getByText('Your request was not approved').waitFor();
  await press(anna, 'Change name');
  await anna.getByText('Joined as Anna').waitFor();
  await press(instructor, 'Lock admission');
  await instructor.getByRole('button', { name: 'Unlock admission' }).waitFor();
  await (await joinAs(pin, 'Dora')).getByRole('alert').getByText('Admission is locked').waitFor();
});

it('a new exam session withholds the review, waits for a decision on unverifiable labs and issues a certificate', async () => {
  await openStandaloneForm(instructor, 'exam session');
  await instructor.getByLabel('Exam', { exact: true }).selectOption('availability');
  await press(instructor, 'Create session');
  const carla = await finishedCandidate(await readDisplayedPin(instructor));
  await carla.getByText('One of your labs or performance tasks could not be verified.').waitFor();
  expect(await findScreenProblems(instructor, 'unverified labs')).toEqual([]);
  for (const left of [1, 0]) {
    await press(instructor, 'Exclude lab Carla');
    await confirm(instructor, 'Exclude lab');
    await expect.poll(() => instructor.getByRole('alert').count(), { timeout: 30_000 }).toBe(left);
  }
  await advanceClockUntil(carla.getByText('You passed with 1000 out of 1000 points.'));
  expect(await findScreenProblems(carla, 'withheld review')).toEqual([]);
  await press(instructor, 'Release review');
  await confirm(instructor, 'Release review');
  await advanceClockUntil(carla.getByText('the instructor excluded it from your score'));

  // The code printed on the certificate verifies it.
  await carla.getByRole('link', { name: /certificate/i }).press('Enter');
  const labeled =
    (await carla.locator('.certificate footer').textContent())?.match(/(?<=: )\w{4}(?:-\w{4})+/g) ?? [];
  expect(labeled).toHaveLength(1);
  await carla.goto(`${server.url}/#/certificate`);
  await carla.getByRole('textbox').fill(labeled[0] ?? '');
  await carla.keyboard.press('Enter');
  await carla.getByText('This certificate is valid and was issued by this server.').waitFor();
});

it('an exam that was finished offline survives a reload and is then submitted', async () => {
  const anna = await joinAs((await api.createExamSession()).pin, 'Anna');
  await press(anna, 'Start exam');
  await anna.getByText('Task 1 of').waitFor();
  await anna.route(`${server.url}/class/**`, (route) => route.abort());
  await press(anna, 'End exam');
  await confirm(anna, 'End exam');
  await anna.getByText('Keep this page open').waitFor();
  await anna.reload();
  await anna.getByText('Keep this page open').waitFor();
  await anna.unrouteAll();
  await anna.getByRole('heading', { name: 'Failed', exact: true }).waitFor();
});

it('the instructor changes the password and stays signed in', async () => {
  await press(instructor, 'Change password');
  await instructor.getByLabel('Current password').fill(server.password);
  await instructor.getByLabel('New password', { exact: true }).fill('Quorum disk');
  await instructor.getByLabel('Confirm new password').fill('Quorum disc');
  await instructor.keyboard.press('Enter');
  await instructor.getByText('The new passwords do not match.').waitFor();
  expect(await findScreenProblems(instructor, 'change password')).toEqual([]);
  await instructor.getByLabel('Confirm new password').fill('Quorum disk');
  await instructor.keyboard.press('Enter');
  await instructor.getByText('Password changed.').waitFor();
  server.password = 'Quorum disk';
  await api.signIn(server.password);
  await openStandaloneForm(instructor, 'class');
  await press(instructor, 'Create class');
  expect(await readDisplayedPin(instructor)).toMatch(/^\d{6}$/);
});
