import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, inject, it } from 'vitest';
import { parse } from 'yaml';
import { readParallelForms } from '../../src/courseware/questions/parallel-forms.ts';
import { readQuestionBank } from '../../src/courseware/questions/read-question-bank.ts';
import { getBuiltInLevel } from '../levels/support.ts';
import { closePages, newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { Candidate } from '../support/class/candidate.ts';
import { CourseClient, CourseTrainee } from '../support/class/course.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { openCoursePage, signInAsInstructor } from '../support/class/pages.ts';
import { ServerProcess } from '../support/class/server-process.ts';
import { solvedLab } from '../support/class/solution.ts';
import { findFreePort } from '../support/free-port.ts';
import { findScreenProblems, switchPageLanguage } from '../support/screens/screen-problems.ts';

const { items } = readQuestionBank();
const folder = mkdtempSync(join(tmpdir(), 'cluster-room-exam-tools-'));
let server: ServerProcess;
let api: InstructorClient;
let browser: Browser;
let desk: Page;

beforeAll(async () => {
  // Global setup has already built the game files that the server hosts.
  expect(inject('baseUrl')).not.toBe('');
  server = new ServerProcess(await findFreePort(), ['--data', folder]);
  [browser] = await Promise.all([workerBrowser(), server.start()]);
  api = new InstructorClient(server.url);
  await api.signIn(server.password);
  desk = await signInAsInstructor(browser, server);
});

afterAll(async () => {
  await closePages(browser);
  await server.kill();
  rmSync(folder, { recursive: true, force: true });
});

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).last().press('Enter');
const follow = (page: Page, name: string) => page.getByRole('link', { name }).press('Enter');

async function joinAs(name: string, pin: string): Promise<Page> {
  const page = await newPage(browser);
  await page.goto(`${server.url}/#/class/${pin}`);
  await page.getByLabel('Your name').fill(name);
  await page.keyboard.press('Enter');
  return page;
}

/** Opens a dialog with one field and submits a value by keyboard. */
async function submitDialog(button: string, value: string): Promise<void> {
  await press(desk, button);
  await desk.locator('dialog input:focus').fill(value);
  await desk.keyboard.press('Enter');
  await desk.getByRole('dialog').waitFor({ state: 'detached' });
}

it('announces, extends, closes and reopens an exam session', async () => {
  const { id, pin } = await api.createExamSession({ examId: 'availability' });
  await desk.goto(`${server.url}/#/trainer/${id}/exam`);
  const anna = await joinAs('Anna', pin);
  await submitDialog('Send announcement', 'Phones <b>off</b>, please.');
  await submitDialog('Extend time for everyone', '12');
  await anna.getByText('You have been granted 12 extra minutes.').waitFor();
  await anna.reload();
  await anna.getByRole('alert').getByText('Phones <b>off</b>, please.').waitFor();
  expect(await findScreenProblems(anna, 'exam lobby announcement')).toEqual([]);
  await press(anna, 'Dismiss');
  await press(anna, 'Start exam');
  await anna
    .getByRole('button', { name: /^Task \d+, performance task/ })
    .first()
    .press('Enter');
  await press(anna, 'Start task');
  await anna.getByRole('button', { name: 'Command Prompt' }).waitFor();
  await anna.getByRole('link', { name: 'Back to tasks' }).press('Enter');
  await anna
    .getByRole('button', { name: /^Task \d+, lab/ })
    .first()
    .press('Enter');
  await press(anna, 'Start lab');
  await anna.locator('.play').waitFor();
  await anna.reload();
  await anna.getByRole('dialog').getByText('The exam timer keeps running').waitFor();
  await submitDialog(
    'Send announcement',
    'The second lab has a typo in its briefing. NODE3 should read NODE2.',
  );
  await anna.getByRole('alert').getByText('NODE3 should read NODE2').waitFor();
  await anna.keyboard.press('Escape');
  expect(await anna.getByText('Phones').count()).toBe(0);
  expect(await findScreenProblems(anna, 'exam lab announcement')).toEqual([]);
  expect(await anna.evaluate('document.documentElement.scrollHeight - innerHeight')).toBeLessThanOrEqual(1);
  expect(await findScreenProblems(desk, 'exam dashboard')).toEqual([]);

  await press(desk, 'Close session');
  await desk.getByRole('rowheader', { name: /The answers so far will be submitted/ }).waitFor();
  await press(desk, 'Close session');
  await anna.getByRole('heading', { name: 'Failed', exact: true }).waitFor();
  const bert = await joinAs('Bert', pin);
  await press(bert, 'Ask the instructor to admit me');
  await press(desk, /^Admit Bert/);
  await bert.getByText('This exam has closed.').waitFor();
  await press(desk, 'Reopen session');
  expect(await findScreenProblems(desk, 'exam reopen')).toEqual([]);
  await desk.getByRole('button', { name: 'Reopen', exact: true }).press('Enter');
  await bert.getByRole('button', { name: 'Start exam' }).click();
  await bert.getByText(/^Task 1 of \d+$/).waitFor();
  expect((await api.getExamSession(id)).candidates.map(({ now }) => now.isOver)).toEqual([true, false]);
  expect([anna, desk].flatMap(pageProblems)).toEqual([]);
  // The locked session rejected Bert's first join.
  expect(pageProblems(bert)).toEqual([expect.stringContaining('403')]);
  await Promise.all([anna, bert].map((page) => page.context().close()));
});

it('shows papers, analyzes questions and prints one certificate per page', async () => {
  const { id, pin } = await api.createExamSession({ examId: 'availability' });
  const names = ['Anna Müller-Lüdenscheidt', 'Bert', 'Cleo', 'Dora'];
  for (const [index, name] of names.entries()) {
    const candidate = await Candidate.start(server.url, pin, name);
    await api.unlock(id);
    await candidate.answerAll(1000, items);
    if (index > 0) await candidate.act(1000, { act: 'goTo', task: 0 }, { act: 'answer', answer: [] });
    if (index < 2) await candidate.submitLabs((level, seed) => solvedLab(getBuiltInLevel(level), seed));
    else await candidate.act(1000, { act: 'goTo', task: 1 }, { act: 'answer', answer: ['b', 'a'] });
    if (index === 1) await candidate.answerAll(1000, items);
    if (index < 3) await candidate.act(2000, { act: 'finish' });
  }
  await desk.goto(`${server.url}/#/trainer/${id}/exam`);
  await follow(desk, 'View answers: Dora');
  await desk.getByText('This candidate is still working.').waitFor();
  await desk.getByText('Not answered').waitFor();
  await desk.goBack();
  await follow(desk, 'View answers: Anna');
  await desk.reload();
  await desk.getByText('1000 out of 1000 points (passed)').waitFor();
  await desk.getByText('Score: 100 out of 100 (Gold)').nth(1).waitFor();
  await desk.getByText('All requirements are met').nth(2).waitFor();
  expect(await findScreenProblems(desk, 'exam paper')).toEqual([]);
  await follow(desk, 'Back to the session');

  await follow(desk, 'Question analysis');
  await desk.getByText('The analysis is based on 3 graded submissions.').waitFor();
  expect(await desk.getByRole('listitem').filter({ hasText: '% correct' }).first().textContent()).toContain(
    '66.7% correct',
  );
  expect(await findScreenProblems(desk, 'exam analysis')).toEqual([]);
  await follow(desk, 'Back to the session');

  await follow(desk, 'Certificates');
  await desk.getByLabel('Training center').fill('Contoso Schulungszentrum Köln');
  await desk.keyboard.press('Enter');
  await desk.reload();
  await desk.getByRole('article').getByText('Contoso Schulungszentrum Köln').nth(1).waitFor();
  expect(await findScreenProblems(desk, 'exam certificates')).toEqual([]);
  const passed = (await api.getExamSession(id)).candidates.filter(({ isPassed }) => isPassed).length;
  for (const [language, format] of [
    ['de', 'A4'],
    ['en', 'Letter'],
  ] as const) {
    await switchPageLanguage(desk, language);
    const pictures = process.env['CLUSTER_ROOM_PICTURES'];
    const pdf = await desk.pdf({
      format,
      ...(pictures && { path: join(pictures, `certificates.${language}.pdf`) }),
    });
    expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(passed);
  }
  expect(pageProblems(desk)).toEqual([]);
});

/** Copies a retired question into the data folder, and adds a quiz that asks it to a course. */
async function addCustomQuiz(course: CourseClient): Promise<string> {
  const [retired] = parse(readFileSync('items/retired/accounts.yaml', 'utf8')).items;
  const custom = { ...retired, id: 'our-question', objective: '70-223.prepare-hardware' };
  mkdirSync(join(folder, 'items'), { recursive: true });
  writeFileSync(join(folder, 'items/ours.yaml'), JSON.stringify({ items: [custom] }));
  await desk.goto(`${server.url}/#/trainer/${course.record.id}/course`);
  await press(desk, 'Edit list');
  await press(desk, 'Add quiz');
  await desk.getByLabel('Title').fill('Hardware');
  await desk.getByLabel('Individual custom questions').press('Space');
  await desk.getByLabel('our-question').press('Space');
  expect(await findScreenProblems(desk, 'custom quiz', 'dialog')).toEqual([]);
  await press(desk, 'Add quiz');
  await desk.getByRole('dialog').waitFor({ state: 'detached' });
  return (await course.gradebook()).activities[1]?.id ?? '';
}

async function submitBlankQuiz(page: Page): Promise<void> {
  await press(page, 'Start quiz');
  await press(page, 'End quiz');
  await press(page, 'End quiz');
  await page.getByText('Your answer review will appear here after the quiz closes').waitFor();
}

it('runs a custom quiz in a course, with an extra attempt and a withheld review', async () => {
  const course = await CourseClient.create(api, ['00-first-five-minutes']);
  const { pin, id } = course.record;
  const quiz = await addCustomQuiz(course);
  const anna = await joinAs('Anna', pin);
  await anna.getByText('Hardware').first().waitFor();
  await api.request('POST', `${course.path}/activities/${quiz}`, { state: 'open' });
  const trainee = (await course.gradebook()).rows[0]?.id;
  await api.request('POST', `trainer/seats/${trainee}/adjustments/${quiz}`, { extraAttempts: 1 });
  await press(anna, /^Take quiz/);
  await anna.getByRole('heading', { name: 'Quiz rules' }).waitFor();
  await submitBlankQuiz(anna);
  await follow(anna, 'Back to the course');
  await press(anna, /^Start attempt 2/);
  await submitBlankQuiz(anna);
  await follow(anna, 'Back to the course');
  await anna.getByText(/Attempt 1: .*\(graded\) · Attempt 2: /).waitFor();
  expect(await findScreenProblems(anna, 'two attempts')).toEqual([]);

  await openCoursePage(desk, 'Grades');
  await desk.getByRole('link', { name: /^Attempt 2: / }).waitFor();
  expect(await findScreenProblems(desk, 'gradebook with two attempts')).toEqual([]);
  await desk.goto(`${server.url}/#/trainer/${quiz}/exam`);
  await desk.getByText(`${pin.slice(0, 3)} ${pin.slice(3)}`).waitFor();
  await desk.getByRole('rowheader', { name: 'Anna, attempt 2' }).waitFor();
  expect(await desk.getByText(/admission|Close session|Certificates/).count()).toBe(0);
  expect(await desk.getByRole('link', { name: 'Back to the course' }).getAttribute('href')).toBe(
    `#/trainer/${id}/course`,
  );
  await press(desk, 'Release review');
  await press(desk, 'Release review');
  await expect.poll(() => desk.getByRole('button', { name: 'Release review' }).count()).toBe(0);
  await press(anna, /^Review attempt 1/);
  await anna.getByRole('heading', { name: 'Answer review' }).waitFor();
  const back = anna.getByRole('link', { name: 'Back to the course' });
  expect(await back.getAttribute('href')).toBe(`#/class/${pin}`);
  expect(pageProblems(anna).filter((problem) => !problem.includes('409'))).toEqual([]);
  await anna.context().close();
});

it('adds a pretest and a posttest to a course, and shows the gain', async () => {
  const course = await CourseClient.create(api, ['00-first-five-minutes']);
  await desk.goto(`${server.url}/#/trainer/${course.record.id}/course`);
  await press(desk, 'Edit list');
  await press(desk, 'Add quiz');
  await press(desk, 'Add a pretest and posttest instead');
  await desk.getByText('The pretest is added at the beginning').waitFor();
  expect(await findScreenProblems(desk, 'pretest and posttest', 'dialog')).toEqual([]);
  await press(desk, 'Add both tests');
  await desk.getByRole('dialog').waitFor({ state: 'detached' });
  const [pretest = '', , posttest = ''] = (await course.gradebook()).activities.map(({ id }) => id);
  for (const id of [pretest, posttest])
    await api.request('POST', `${course.path}/activities/${id}`, { state: 'open' });
  await openCoursePage(desk, 'Grades');
  await desk.getByText('Nobody has finished the pretest or the posttest yet.').waitFor();

  const anna = await joinAs('Anna', course.record.pin);
  await press(anna, /^Take quiz.*Pretest/);
  await anna.getByText('This test is optional and ungraded.').waitFor();
  await press(anna, 'Start quiz');
  await anna.getByRole('radio').first().press('Space');
  expect(await findScreenProblems(anna, 'pretest question')).toEqual([]);
  await press(anna, 'End quiz');
  await press(anna, 'End quiz');
  await anna.getByText('The correct answers are not shown, because the posttest').waitFor();
  await anna.context().close();

  const ben = await CourseTrainee.join(server.url, course.record.pin, 'Ben');
  for (const [id, correct] of [
    [pretest, 3],
    [posttest, 9],
  ] as const) {
    const candidate = new Candidate(server.url, '').setToken((await ben.enter(id)).token);
    await candidate.begin();
    let answered = 0;
    await candidate.answerAll(0, readParallelForms().items, () => answered++ < correct);
    await candidate.act(0, { act: 'finish' });
  }
  await desk.getByText('The class is too small to conclude much.').waitFor();
  await desk.getByRole('row', { name: 'All topics 25% 75% +50' }).waitFor();
  await desk.getByText('Gain by trainee').press('Enter');
  await desk.getByRole('row', { name: /^Ben 25% 75% \+50/ }).waitFor();
  expect(await findScreenProblems(desk, 'learning gain')).toEqual([]);
});
