/* Runs inside a checkout of a release (see make-center.ts), so it may use only what that release provides. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import Sqlite from 'libsql';
import type { Page } from 'playwright-core';
import type { ClassRecord } from '#classroom';
import { createSession } from '#session';
import { readQuestionBank } from '../../src/courseware/questions/read-question-bank.ts';
import { getBuiltInLevel } from '../../test/levels/support.ts';
import type { ServerFixture } from '../../test/released/server-fixture.ts';
import { launchBrowser, newPage } from '../../test/support/browser.ts';
import { Candidate } from '../../test/support/class/candidate.ts';
import { DeskClient } from '../../test/support/class/desk-client.ts';
import { InstructorClient } from '../../test/support/class/instructor-client.ts';
import { ServerProcess } from '../../test/support/class/server-process.ts';
import {
  labRunOf,
  play,
  type Solution,
  solutionOf,
  splitSolution,
} from '../../test/support/class/solution.ts';
import { importRun, reloadAtRoute } from '../../test/support/screens/game-page.ts';
import { findFreePort } from '../../test/support/serve-built-app.ts';

const server = new ServerProcess(await findFreePort(), ['--data', 'center']);
const instructor = new InstructorClient(server.url);
const tokens: Record<string, string> = {};
const files: Record<string, unknown> = {};
const settle = () => new Promise((resolve) => setTimeout(resolve, 3000));
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last();

async function joinAs(pin: string, name: string): Promise<string> {
  tokens[name] = (await instructor.request<{ token: string }>('POST', 'join', { pin, name })).token;
  return tokens[name];
}

async function recordClass({ id, pin, settings }: ClassRecord): Promise<Solution> {
  const solution = solutionOf(getBuiltInLevel(settings.levelId), Number(pin));
  const [first, rest] = splitSolution(solution);
  const open = async (name: string) => DeskClient.open(server.url, await joinAs(pin, name));
  const [finished, running, offline, faulted] = [
    await open('Finished'),
    await open('Running'),
    await open('Offline'),
    await open('Faulted'),
  ];
  play(finished.desk.session, solution);
  play(running.desk.session, first);
  const [synced, unsynced] = splitSolution(first);
  play(offline.desk.session, synced);
  const fault = { type: 'injectFault', fault: 'power', target: { kind: 'node', node: 'NODE1' } } as const;
  await instructor.sendCommand(id, { id: 'fault', to: [faulted.seat.id], at: null, do: fault });
  await settle();
  faulted.simulateActivity(300_000);
  await settle();
  for (const client of [finished, running, offline, faulted]) client.close();
  files['offline-save'] = play(offline.desk.session, unsynced).save();
  const restarted = await DeskClient.open(
    server.url,
    tokens['Faulted'] ?? '',
    faulted.desk.getRestartState(),
  );
  restarted.simulateActivity(60_000);
  await settle();
  restarted.close();
  return rest;
}

/** Each candidate misses five questions. Two solve every lab and finish; the third is halfway through the last lab. */
async function recordExamSession({ pin }: ClassRecord) {
  const { items } = readQuestionBank();
  const missed = new Set<string>();
  const answersCorrectly = (id: string) => !(missed.size < 5 ? missed.add(id) : missed).has(id);
  let remaining: Solution = { entries: [], endMs: 0 };
  let certificateCode = '';
  for (const name of ['Graded', 'Ungraded', 'Working']) {
    const candidate = new Candidate(server.url, name);
    candidate['client'].setToken(await joinAs(pin, name));
    const tasks = (await candidate.begin()).paper?.sitting.tasks ?? [];
    await candidate.answerAll(1000, items, answersCorrectly);
    for (const [index, task] of tasks.entries()) {
      if (task.kind !== 'room') continue;
      const level = getBuiltInLevel(task.id);
      let solution = solutionOf(level, task.seed);
      if (name === 'Working' && task === tasks.at(-1)) [solution, remaining] = splitSolution(solution);
      await candidate.act(2000, { act: 'goTo', task: index }, { act: 'beginRoom' });
      await candidate.send(0, {
        [task.id]: labRunOf(play(createSession({ level, seed: task.seed }), solution)),
      });
    }
    if (name !== 'Working') await candidate.act(3000, { act: 'finish' });
    if (name === 'Graded')
      ({ code: certificateCode, evidence: files['evidence-signed'] } = await candidate.result());
  }
  return { remaining, certificateCode, missedQuestion: [...missed][0] ?? '' };
}

/** Starts a solo exam and chooses the first option wherever there is one. The questions precede the labs. */
async function answerExam(page: Page, exam: string): Promise<void> {
  await reloadAtRoute(page, `${server.url}/`, `#/practice/${exam}`);
  await button(page, 'Start exam').click();
  const startButton = page.getByRole('button', { name: /^Start (lab|task)$/ });
  for (let task = 1; ; task++) {
    await page.getByText(`Task ${task} of`).waitFor();
    if (await startButton.isVisible()) return;
    const options = page.locator('.question input');
    if ((await options.count()) > 0) await options.first().press('Space');
    await button(page, 'Next').click();
  }
}

async function startFirst(page: Page, kind: 'lab' | 'performance task'): Promise<void> {
  await page
    .getByRole('button', { name: new RegExp(`^Task \\d+, ${kind}`) })
    .first()
    .click();
  await button(page, kind === 'lab' ? 'Start lab' : 'Start task').click();
}

async function download(page: Page, name: string): Promise<unknown> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return JSON.parse(readFileSync(await file.path(), 'utf8'));
}

async function finishExam(page: Page): Promise<unknown> {
  await button(page, 'End exam').click();
  await page.getByRole('dialog').getByRole('button', { name: 'End exam' }).click();
  return download(page, 'Save evidence file');
}

async function recordBrowser(page: Page, pin: string): Promise<void> {
  for (const [id, isFinished] of [
    ['28-the-red-light', true],
    ['04-first-virtual-server', false],
  ] as const) {
    const level = getBuiltInLevel(id);
    const solution = solutionOf(level, 7);
    await reloadAtRoute(page, `${server.url}/`, '#/');
    await importRun(
      page,
      play(createSession({ level, seed: 7 }), isFinished ? solution : splitSolution(solution)[0]),
    );
    await settle();
  }
  await reloadAtRoute(page, `${server.url}/`, `#/class/${pin}`);
  await page.getByLabel('Your name').fill('Browser');
  await page.keyboard.press('Enter');
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await page.getByRole('radio', { name: /^10/ }).click();
  await settle();
  await page.getByRole('radio', { name: 'Pause' }).click();
  await settle();
  await answerExam(page, 'exchange-clusters');
  await startFirst(page, 'lab');
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await page.getByRole('radio', { name: /^10/ }).click();
  await settle();
  await button(page, 'Finish lab').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Finish lab' }).click();
  files['evidence-unsigned'] = await finishExam(page);
  await answerExam(page, 'availability');
  await startFirst(page, 'performance task');
  await button(page, 'Skip 1 minute').click();
  await settle();
  await reloadAtRoute(page, `${server.url}/`, '#/settings');
  files['progress'] = await download(page, 'Export progress');
  files['browser'] = await page.evaluate(`new Promise((resolve) => {
    indexedDB.open('cluster-room').onsuccess = ({ target }) => {
      const store = target.result.transaction('kept').objectStore('kept');
      const [keys, values] = [store.getAllKeys(), store.getAll()];
      values.onsuccess = () => resolve(Object.fromEntries(keys.result.map((key, i) => [key, values.result[i]])));
    };
  })`);
  // Finish the stored, unfinished exam to record the result that this release calculates for it.
  await reloadAtRoute(page, `${server.url}/`, '#/practice/availability');
  files['evidence-continued'] = await finishExam(page);
}

export async function recordCenter(folder: string): Promise<void> {
  const [browser] = await Promise.all([launchBrowser(), server.start()]);
  try {
    await instructor.signIn(server.password);
    const room = await instructor.createClass({ seeds: 'same' });
    const remainingInClass = await recordClass(room);
    await recordBrowser(await newPage(browser, { reducedMotion: true }), room.pin);
    const sitting = await instructor.request<ClassRecord>('POST', 'trainer/exams', {
      title: 'Final exam',
      examId: 'exchange-clusters',
      password: '',
      draw: 'same',
      keptDays: 365,
      from: Date.now(),
      until: Date.now() + 4 * 3_600_000,
    });
    const { remaining, ...exam } = await recordExamSession(sitting);
    files['center'] = {
      recordedAt: Date.now(),
      password: server.password,
      signingKey: (await instructor.request<{ key: string }>('GET', 'key')).key,
      class: room,
      desks: await instructor.desks(room.id),
      sitting,
      tokens,
      remaining: { class: remainingInClass, lab: remaining },
      ...exam,
    } satisfies ServerFixture;
  } finally {
    await Promise.all([browser.close(), server.kill()]);
  }
  new Sqlite('center/classes.db').exec('pragma wal_checkpoint(truncate)');
  writeFileSync(join(folder, 'classes.db.gz'), gzipSync(readFileSync('center/classes.db')));
  for (const [name, value] of Object.entries(files))
    writeFileSync(join(folder, `${name}.json.gz`), gzipSync(JSON.stringify(value)));
}
