import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, inject, it } from 'vitest';
import type { ExhibitDefinition } from '#exam';
import { readQuestionBank } from '../../src/courseware/questions/read-question-bank.ts';
import { closePages, newPage, pageProblems, VIEWPORTS, workerBrowser } from '../support/browser.ts';
import { Candidate } from '../support/class/candidate.ts';
import { CourseClient, CourseTrainee } from '../support/class/course.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { joinClass, signInAsInstructor, tabAndPress } from '../support/class/pages.ts';
import { ServerProcess } from '../support/class/server-process.ts';
import { createExhibitQuestion } from '../support/exhibit-question.ts';
import { advanceClockUntil } from '../support/fake-clock.ts';
import { findFreePort } from '../support/free-port.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

const node = 'NODE1';
const open = [{ press: 'ui:button.ok' }, { select: 'consoles-cluadmin:folder.resources' }];

/** One exhibit of each kind, with text that it must show. */
const samples: readonly (readonly [ExhibitDefinition, RegExp])[] = [
  [{ kind: 'command', node, run: ['cluster res'] }, /SMTP \(EVS1\) +EVS1 +NODE1 +Offline/],
  [
    { kind: 'events', node, log: 'System', ids: [1069], last: 1 },
    /Resource IS \(EVS1\) in group EVS1 failed/,
  ],
  [{ kind: 'clusterLog', node, containing: ['SMTP'], last: 2 }, /\[FM\] SMTP \(EVS1\): state/],
  [{ kind: 'console', node, console: 'cluster-administrator', open }, /SMTP \(EVS1\)\s*Offline/],
  [{ kind: 'clusterView' }, /NODE2.*Down/],
];

const { items } = readQuestionBank();
const isText = ({ exhibit }: (typeof items)[number]) => exhibit !== undefined && !('given' in exhibit);
const folder = mkdtempSync(join(tmpdir(), 'cluster-room-exhibits-'));
let server: ServerProcess;
let browser: Browser;
let api: InstructorClient;

/** Writes a custom exam that consists of one question for each exhibit. */
function writeExam(exhibits: readonly ExhibitDefinition[]): void {
  const objective = 'ours.exhibits';
  const files = {
    'exams/objectives.yaml': {
      objectives: [{ id: objective, exam: 'Ours', source: 'ours', text: { en: 'Exhibits' } }],
    },
    'exams/ours.yaml': {
      id: 'ours',
      minutes: 30,
      pass: 0.5,
      attempts: { count: 1, waitHours: 1 },
      saveAndReturn: false,
      tasks: [{ objective, items: exhibits.length }],
      text: { en: { title: 'Ours', lead: 'Exhibits.' } },
    },
    'items/ours.yaml': {
      items: exhibits.map((one) => ({ ...createExhibitQuestion(one.kind.toLowerCase(), one), objective })),
    },
  };
  // JSON is valid YAML.
  for (const [path, value] of Object.entries(files)) writeFileSync(join(folder, path), JSON.stringify(value));
}

beforeAll(async () => {
  for (const name of ['exams', 'items']) mkdirSync(join(folder, name));
  server = new ServerProcess(await findFreePort(), ['--data', folder]);
  [browser] = await Promise.all([workerBrowser(), server.start()]);
  api = new InstructorClient(server.url);
  await api.signIn(server.password);
});

afterAll(async () => {
  await closePages(browser);
  await server.kill();
  rmSync(folder, { recursive: true, force: true });
});

async function expectExhibits(page: Page, expected = samples): Promise<void> {
  for (const [{ kind }, text] of expected) {
    const exhibit = page.locator(`.exhibit[data-kind=${kind}]`);
    await expect.poll(() => exhibit.textContent(), { timeout: 30_000 }).toMatch(text);
    await exhibit.getByRole('status').waitFor({ state: 'detached' });
  }
}

it('shows every kind of exhibit in a hosted exam, its review and the instructor pages', async () => {
  writeExam(samples.map(([exhibit]) => exhibit));
  const { id, pin } = await api.createExamSession({ examId: 'ours' });
  const page = await joinClass(await newPage(browser), server, pin, 'Anna');
  await page.getByRole('button', { name: 'Start exam' }).press('Enter');
  for (let task = 1; task <= samples.length; task++) {
    await page.getByRole('button', { name: `Task ${task},` }).press('Enter');
    await page.getByText(`Task ${task} of ${samples.length}`).waitFor();
    const kind = await page.locator('.exhibit').getAttribute('data-kind');
    await expectExhibits(
      page,
      samples.filter(([exhibit]) => exhibit.kind === kind),
    );
    expect(await page.locator('.question-stem p').count()).toBe(2);
    await page.getByRole('radio', { name: 'SMTP' }).press('Space');
  }
  await page.getByRole('button', { name: 'End exam' }).press('Enter');
  await page.getByRole('dialog').getByRole('button', { name: 'End exam' }).press('Enter');
  await expectExhibits(page);
  expect(await page.locator('.cluster-picture').textContent()).not.toMatch(/heartbeat/i);
  expect(await findScreenProblems(page, 'exhibits in a review')).toEqual([]);

  await page.setViewportSize(VIEWPORTS.phone);
  const picture = page.locator('.exhibit[data-kind=console]');
  await picture.getByText('Scroll sideways').waitFor();
  const area = picture.locator('.exhibit-scroll');
  await tabAndPress(area, 'ArrowRight');
  await expect.poll(() => area.evaluate(({ scrollLeft }) => scrollLeft)).toBeGreaterThan(0);
  await tabAndPress(picture.locator('summary'));
  await picture.getByText('Description of console').waitFor();

  const desk = await signInAsInstructor(browser, server);
  for (const name of ['View answers: Anna', 'Question analysis']) {
    await desk.goto(`${server.url}/#/trainer/${id}/exam`);
    await desk.getByRole('link', { name }).press('Enter');
    await expectExhibits(desk);
  }
  expect([page, desk].flatMap(pageProblems)).toEqual([]);
  await Promise.all([page, desk].map((one) => one.context().close()));
});

it('shows the text description if a picture cannot be drawn', async () => {
  writeExam([{ kind: 'console', node, console: 'cluster-administrator', open: [{ press: 'Missing' }] }]);
  const { pin } = await api.createExamSession({ examId: 'ours' });
  const page = await newPage(browser);
  await page.clock.install();
  await joinClass(page, server, pin, 'Bert');
  await page.getByRole('button', { name: 'Start exam' }).press('Enter');
  await advanceClockUntil(page.getByRole('alert').getByText('The exhibit could not be displayed.'));
  await page.getByText('Description of console').waitFor();
  await page.getByRole('radio', { name: 'SMTP' }).check();
  await page.context().close();
});

it('does not create a session if a text exhibit cannot be rendered', async () => {
  writeExam([{ kind: 'command', node: 'NODE9', run: ['ver'] }]);
  await expect(api.createExamSession({ examId: 'ours' })).rejects.toThrow('noExam');
});

it('renders the text exhibits of a course quiz', async () => {
  const { objective } = items.find((item) => isText(item) && item.study === undefined) ?? expect.fail();
  const pool = items.filter((item) => item.objective === objective && item.study === undefined);
  const quiz = { quiz: 'Check', topics: [objective], questions: Math.min(pool.length, 30), minutes: 30 };
  const course = await CourseClient.create(api, [quiz]);
  await course.setState(0, 'current');
  const trainee = await CourseTrainee.join(server.url, course.record.pin, 'Cleo');
  const { token } = await trainee.enter(course.activities[0]);
  const { paper } = await new Candidate(server.url, '').setToken(token).begin();
  const counts = paper?.items.filter(isText).map(({ text }) => text['de']?.exhibitLines?.length ?? 0) ?? [];
  expect(counts.length).toBeGreaterThan(0);
  expect(counts).not.toContain(0);
});

it('shows a built-in text exhibit in practice', async () => {
  const { id, text } = items.find(isText) ?? expect.fail();
  const page = await newPage(browser);
  // The class server withholds the practice questions while the earlier tests' quiz is running.
  await page.goto(`${inject('baseUrl')}#/practice/question/${id}`);
  const exhibit = page.getByRole('figure', { name: text['en']?.exhibit ?? '' });
  expect((await exhibit.locator('pre').textContent())?.trim()).not.toBe('');
  expect(await findScreenProblems(page, 'a text exhibit')).toEqual([]);
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});
