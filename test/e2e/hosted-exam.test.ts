import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, inject, it } from 'vitest';
import type { ClassRecord } from '#classroom';
import type { ExamSessionOverview, HostedExamResult } from '#exam';
import { readQuestionBank } from '../../src/courseware/questions/read-question-bank.ts';
import { getBuiltInLevel } from '../levels/support.ts';
import { closePages, newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { Candidate } from '../support/class/candidate.ts';
import { runEvidenceCommand } from '../support/class/evidence-command.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { signInAsInstructor } from '../support/class/pages.ts';
import { ServerProcess } from '../support/class/server-process.ts';
import { solvedLab } from '../support/class/solution.ts';
import { findFreePort } from '../support/free-port.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

/** The test shortens this window, so that it does not have to wait for the deadline. */
const WINDOW_MS = 600_000;

const { items } = readQuestionBank();
const folder = mkdtempSync(join(tmpdir(), 'cluster-room-exam-'));
let server: ServerProcess;
let browser: Browser;
const createApi = () => new InstructorClient(server.url);

beforeAll(async () => {
  // Global setup has already built the game files that the server hosts.
  expect(inject('baseUrl')).not.toBe('');
  server = new ServerProcess(await findFreePort(), ['--data', folder]);
  [browser] = await Promise.all([workerBrowser(), server.start()]);
});

afterAll(async () => {
  await closePages(browser);
  await server.kill();
  rmSync(folder, { recursive: true, force: true });
});

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });

async function joinAndStartExam(page: Page, pin: string, name: string): Promise<void> {
  await page.goto(`${server.url}/#/class/${pin}`);
  await page.getByLabel('Your name').fill(name);
  await page.keyboard.press('Enter');
  await button(page, 'Start exam').press('Enter');
  await page.getByText(/^Task 1 of \d+$/).waitFor();
  expect(await page.getByRole('navigation', { name: 'Main navigation' }).count()).toBe(0);
}

/** Starts Bert's exam, which locks the practice page in a second tab. Returns that page's usual heading. */
async function startBesidePractice(page: Page, pin: string): Promise<Locator> {
  const tab = await page.context().newPage();
  await tab.goto(`${server.url}/#/practice`);
  const heading = tab.getByRole('heading', { level: 1, name: /^Practice/ });
  await heading.waitFor();
  await joinAndStartExam(page, pin, 'Bert');
  await tab.getByRole('heading', { name: 'This page is locked during your exam' }).waitFor();
  expect(await findScreenProblems(tab, 'exam lock')).toEqual([]);
  return heading;
}

/** Selects an option in the first question that has check boxes or radio buttons outside its exhibit. */
async function answerOne(page: Page): Promise<void> {
  const options = page.locator('.question-option input');
  while ((await options.count()) === 0) await button(page, 'Next').press('Enter');
  await options.first().press('Space');
  await expect.poll(() => options.first().isChecked()).toBe(true);
}

/** Answers all questions but one. The first candidate also solves a lab. */
async function takeExam(pin: string, index: number): Promise<Candidate> {
  const candidate = new Candidate(server.url, `Candidate ${index}`);
  await candidate.join(pin);
  const { paper } = await candidate.begin();
  const missed = paper?.items[0]?.text['en']?.question;
  await candidate.answerAll(
    1000,
    items.filter(({ text }) => text['en']?.question !== missed),
  );
  const last = (paper?.sitting.tasks.length ?? 0) - 1;
  const room = paper?.sitting.tasks[last];
  if (index === 0 && room?.kind === 'room') {
    await candidate.act(2000, { act: 'goTo', task: last }, { act: 'beginRoom' });
    await candidate.send(0, { [room.id]: solvedLab(getBuiltInLevel(room.id), room.seed) });
  }
  await candidate.act(3000, { act: 'finish' });
  return candidate;
}

async function untilReviewIsDrawn(page: Page, result: HostedExamResult): Promise<void> {
  const pictures = result.items.filter(
    ({ kind, exhibit }) => kind === 'hotArea' || exhibit?.kind === 'console',
  ).length;
  await expect
    .poll(() => page.locator('.hot-picture[data-drawn=true]').count(), { timeout: 120_000 })
    .toBe(pictures);
  // The candidate skipped the performance tasks, so their solutions arrive outside the evidence.
  await page.locator('.task-result ol > li').first().waitFor();
}

const createExamSession = (api: InstructorClient, now: number) =>
  api.request<ClassRecord>('POST', 'trainer/exams', {
    title: 'June',
    examId: 'availability',
    password: '',
    draw: 'same',
    keptDays: 365,
    holdReview: false,
    from: now,
    until: now + WINDOW_MS,
  });

/** Withdraws the task that is under review, after the preview has listed the candidate. */
async function withdrawTask(desk: Page, candidate: RegExp): Promise<void> {
  await button(desk, 'Withdraw task').press('Enter');
  const preview = desk.getByRole('dialog', { name: 'Withdraw this task?' });
  await preview.getByRole('rowheader', { name: candidate }).waitFor();
  await preview.getByRole('button', { name: 'Withdraw task' }).press('Enter');
}

it('an exam with ten candidates handles a tab crash, extra time and a question withdrawn on appeal', async () => {
  const api = createApi();
  await api.signIn(server.password);
  const desk = await signInAsInstructor(browser, server);
  const now = Date.now();
  const { id, pin } = await createExamSession(api, now);
  await desk.goto(`${server.url}/#/trainer/${id}/exam`);
  const [anna, bert] = await Promise.all([newPage(browser), newPage(browser)]);
  const practice = await startBesidePractice(bert, pin);
  await button(desk, 'Unlock admission').press('Enter');
  await button(desk, /^Lock admission/).waitFor();
  await joinAndStartExam(anna, pin, 'Anna');
  await button(desk, 'Extend time: Bert').press('Enter');
  await desk.keyboard.press('Enter');
  await desk.getByRole('cell', { name: '+15' }).waitFor();

  await answerOne(anna);
  const crashed = anna.waitForEvent('crash');
  anna.goto('chrome://crash').catch(() => {});
  const eight = await Promise.all(Array.from({ length: 8 }, (_, index) => takeExam(pin, index)));
  await server.kill();
  await server.start();
  await crashed;
  const reopened = await anna.context().newPage();
  await reopened.goto(`${server.url}/#/class/${pin}`);
  await reopened.locator('.question-option input:checked').waitFor();
  const until = Date.now() + 2000;
  await api.request('POST', `trainer/exams/${id}/reopen`, { until });
  // Time has expired for everyone except Bert, whose answers still count.
  await reopened.getByRole('heading', { name: 'Failed', exact: true }).waitFor();
  await answerOne(bert);
  await button(bert, 'End exam').press('Enter');
  await bert.getByRole('dialog').getByRole('button', { name: 'End exam' }).press('Enter');
  await bert.getByRole('heading', { name: 'Failed', exact: true }).waitFor();
  await practice.waitFor();
  const { candidates } = await api.request<ExamSessionOverview>('GET', `trainer/exams/${id}`);
  expect(candidates).toHaveLength(10);
  const seat = candidates.find(({ name }) => name === 'Bert')?.id;
  const extended = await api.request<HostedExamResult>('GET', `trainer/candidates/${seat}/result`);
  const answers = extended.evidence.sitting.tasks.flatMap((task) =>
    task.kind === 'item' ? task.answer : [],
  );
  expect(answers).toHaveLength(1);
  expect(extended.evidence.finishedAt).toBeGreaterThan(until);

  const before = await Promise.all(eight.map((one) => one.result()));
  expect(before[0]?.evidence.result.points).toBeGreaterThan(before[1]?.evidence.result.points ?? 1000);
  const check = await newPage(browser);
  await check.goto(`${server.url}/#/certificate/${before[1]?.code}`);
  await check.getByText('This certificate is valid and was issued by this server.').waitFor();

  await untilReviewIsDrawn(reopened, extended);
  await button(reopened, 'Appeal').first().press('Enter');
  await reopened.keyboard.type('The question is unclear.');
  await reopened.keyboard.press('Enter');
  await reopened.getByText('The instructor has not responded yet.').waitFor();
  await button(desk, /^Review: Anna/).press('Enter');
  await desk.getByLabel('Your response to the candidate').fill('It is.');
  expect(await findScreenProblems(desk, 'appeal')).toEqual([]);
  await withdrawTask(desk, /^Candidate 0/);
  await reopened.getByText('Your exam has been regraded since your last visit.').waitFor();
  const after = await Promise.all(eight.map((one) => one.result()));
  for (const [index, { evidence }] of after.entries())
    expect(evidence.result.points).toBeGreaterThan(before[index]?.evidence.result.points ?? 1000);
  expect(await runEvidenceCommand(after[0]?.evidence, server.url)).toMatch(
    /^0 [\s\S]*Signed with the key that you specified/,
  );
  await check.reload();
  await check.getByText('The exam was regraded after this certificate was issued.').waitFor();
  expect(await findScreenProblems(check, 'certificate')).toEqual([]);
  expect(pageProblems(check)).toEqual([]);
});
