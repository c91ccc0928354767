import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, inject, it } from 'vitest';
import { launchBrowser, newPage, pageProblems } from '../support/browser.ts';
import { CourseTrainee } from '../support/class/course.ts';
import { DeskClient } from '../support/class/desk-client.ts';
import { readDisplayedPin, signInAsInstructor } from '../support/class/pages.ts';
import { ServerProcess } from '../support/class/server-process.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { findFreePort } from '../support/serve-built-app.ts';

const NAME = '=Anna <b>';
const folder = mkdtempSync(join(tmpdir(), 'cluster-room-course-'));
let server: ServerProcess;
let browser: Browser;

beforeAll(async () => {
  // Global setup has already built the game files that the server hosts.
  expect(inject('baseUrl')).not.toBe('');
  server = new ServerProcess(await findFreePort(), ['--data', folder]);
  [browser] = await Promise.all([launchBrowser(), server.start()]);
});

afterAll(async () => {
  await browser.close();
  await server.kill();
  rmSync(folder, { recursive: true, force: true });
});

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });

async function createCourse(): Promise<Page> {
  const page = await signInAsInstructor(browser, server);
  await page.getByRole('link', { name: 'New course' }).click();
  await page.getByLabel('Name').fill('Clustering');
  for (const level of ['28-the-red-light', '00-first-five-minutes']) {
    await page.getByLabel('Level', { exact: true }).selectOption(level);
    await button(page, 'Add lab').press('Enter');
  }
  await button(page, /^Move up: 00/).press('Enter');
  expect(await findScreenProblems(page, 'new course')).toEqual([]);
  await button(page, 'Create course').click();
  await page.getByText('No one has joined yet').waitFor();
  await button(page, 'Import roster').click();
  const buffer = Buffer.from(`Spring term;\r\nName;Room\r\n${NAME};1\r\n;\r\nJörg;2\r\n`, 'latin1');
  await page.getByLabel('CSV file').setInputFiles({ name: 'roster.csv', mimeType: 'text/csv', buffer });
  await page.getByRole('listitem').getByText('Jörg').waitFor();
  expect(await findScreenProblems(page, 'roster', 'dialog')).toEqual([]);
  await button(page, 'Add 2 trainees').click();
  await page.getByRole('rowheader', { name: 'Jörg' }).waitFor();
  await button(page, 'Lock admission').click();
  return page;
}

async function enterName(pin: string): Promise<Page> {
  const page = await newPage(browser, { reducedMotion: true });
  await page.goto(`${server.url}/#/class/${pin}`);
  await page.getByLabel('Your name').fill(NAME);
  await page.keyboard.press('Enter');
  return page;
}

/** Finishes the first lab through the API, as the trainee would on another computer. */
async function finishFirstLab(pin: string, code: string): Promise<void> {
  const trainee = await CourseTrainee.join(server.url, pin, NAME, code);
  const { token } = await trainee.enter((await trainee.progress()).activities[0]?.id);
  const desk = await DeskClient.open(server.url, token);
  desk.playSolution();
  const medal = async () => (await trainee.progress()).trainee.cells[0]?.counted?.score?.medal;
  await expect.poll(medal, { timeout: 60_000 }).toBe('gold');
  desk.close();
}

it('a trainee joins a course once, follows its labs and continues on another computer', async () => {
  const instructor = await createCourse();
  const pin = await readDisplayedPin(instructor);
  const trainee = await enterName(pin);
  const code = (await trainee.locator('.course-code code').textContent()) ?? '';

  await button(instructor, /^Start for everyone: Lab 1/).click();
  await trainee.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await trainee.getByRole('link', { name: 'Course overview' }).click();
  await finishFirstLab(pin, code);
  await server.kill();
  await server.start();

  // The trainee is reading the debrief when the next lab starts.
  await button(trainee, /^Enter lab: Lab 1/).click();
  await trainee.locator('.top-ended a').click();
  await trainee.getByRole('heading', { name: 'Level complete' }).waitFor();
  await trainee.getByRole('link', { name: 'Return to the lab' }).waitFor();
  expect(await findScreenProblems(trainee, 'debrief of a lab')).toEqual([]);
  await button(instructor, /^Start for everyone: Lab 2/).click();
  await trainee.getByRole('dialog', { name: 'A node is down after a restart' }).waitFor();
  await trainee.context().close();

  const home = await enterName(pin);
  await home.getByLabel('Personal code').fill(code);
  await home.keyboard.press('Enter');
  await home.getByText('100 points').waitFor();
  expect(await findScreenProblems(home, 'course of a trainee')).toEqual([]);
  await button(home, 'Sign out').click();
  await home
    .getByRole('dialog')
    .or(home.getByRole('alertdialog'))
    .getByRole('button', { name: 'Sign out' })
    .click();
  await home.getByLabel('Your name').waitFor();

  await button(instructor, /^100 points/).waitFor();
  expect(await findScreenProblems(instructor, 'gradebook')).toEqual([]);
  const [download] = await Promise.all([
    instructor.waitForEvent('download'),
    button(instructor, 'Export CSV').click(),
  ]);
  const lines = readFileSync(await download.path(), 'utf8').split('\r\n');
  const [first, second] = lines.filter((line) => line.includes(NAME));
  expect(first).toMatch(/^"'=Anna <b>";"Lab 1: [^"]+";"00-first-five-minutes";100;"Gold";\d+;"";0;1$/);
  expect(second).toMatch(/"28-the-red-light"(;""){6}$/);
  await button(instructor, /^100 points/).click();
  await instructor.getByRole('link', { name: /Open debrief/ }).click();
  await instructor.getByRole('heading', { name: 'Level complete' }).waitFor();
  expect(pageProblems(home).filter((problem) => !problem.includes('401'))).toEqual([]);
});
