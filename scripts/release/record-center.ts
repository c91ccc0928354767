/* Runs inside a checkout of a release (see make-center.ts), so it may use only what that release provides. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import Sqlite from 'libsql';
import type { Page } from 'playwright-core';
import type { ClassRecord } from '#classroom';
import { createSession } from '#session';
import { readStock } from '../../src/cli/items/read-stock.ts';
import { levelCalled } from '../../test/levels/support.ts';
import type { Center } from '../../test/released/center.ts';
import { launch, newPage } from '../../test/support/browser.ts';
import { Candidate } from '../../test/support/class/candidate.ts';
import { DeskClient } from '../../test/support/class/desk-client.ts';
import { ServerProcess } from '../../test/support/class/server-process.ts';
import {
  labRunOf,
  play,
  type Solution,
  solutionOf,
  splitSolution,
} from '../../test/support/class/solution.ts';
import { Trainer } from '../../test/support/class/trainer.ts';
import { goAnew, importRun } from '../../test/support/screens/visitor.ts';
import { freePort } from '../../test/support/serve-built-app.ts';

const server = new ServerProcess(await freePort(), ['--data', 'center']);
const trainer = new Trainer(server.url);
const tokens: Record<string, string> = {};
const files: Record<string, unknown> = {};
const settle = () => new Promise((resolve) => setTimeout(resolve, 3000));
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last();

async function joinAs(pin: string, name: string): Promise<string> {
  tokens[name] = (await trainer.ask<{ token: string }>('POST', 'join', { pin, name })).token;
  return tokens[name];
}

async function recordClass({ id, pin, settings }: ClassRecord): Promise<Solution> {
  const solution = solutionOf(levelCalled(settings.levelId), Number(pin));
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
  await trainer.order(id, { id: 'fault', to: [faulted.seat.id], at: null, do: fault });
  await settle();
  faulted.work(300_000);
  await settle();
  for (const client of [finished, running, offline, faulted]) client.close();
  files['offline-save'] = play(offline.desk.session, unsynced).save();
  const restarted = await DeskClient.open(server.url, tokens['Faulted'] ?? '', faulted.desk.memoryAnew());
  restarted.work(60_000);
  await settle();
  restarted.close();
  return rest;
}

/** Each candidate misses five questions. Two solve both labs and finish; the third is halfway through the last lab. */
async function recordSitting({ pin }: ClassRecord) {
  const { items } = readStock();
  const missed = new Set<string>();
  const knows = (id: string) => !(missed.size < 5 ? missed.add(id) : missed).has(id);
  let remaining: Solution = { entries: [], endMs: 0 };
  let certificateCode = '';
  for (const name of ['Graded', 'Ungraded', 'Working']) {
    const candidate = new Candidate(server.url, name);
    candidate['line'].takeToken(await joinAs(pin, name));
    const tasks = (await candidate.begin()).paper?.sitting.tasks ?? [];
    await candidate.answerAll(1000, items, knows);
    for (const [index, task] of tasks.entries()) {
      if (task.kind !== 'room') continue;
      const level = levelCalled(task.id);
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

/** Starts a solo exam and chooses the first option wherever there is one. */
async function answerExam(page: Page, exam: string, questions: number): Promise<void> {
  await goAnew(page, `${server.url}/`, `#/practice/${exam}`);
  await button(page, 'Start exam').click();
  for (let task = 1; task <= questions; task++) {
    await page.getByText(`Task ${task} of`).waitFor();
    const options = page.locator('.question input');
    if ((await options.count()) > 0) await options.first().press('Space');
    await button(page, 'Next').click();
  }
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
    const level = levelCalled(id);
    const solution = solutionOf(level, 7);
    await goAnew(page, `${server.url}/`, '#/');
    await importRun(
      page,
      play(createSession({ level, seed: 7 }), isFinished ? solution : splitSolution(solution)[0]),
    );
    await settle();
  }
  await goAnew(page, `${server.url}/`, `#/class/${pin}`);
  await page.getByLabel('Your name').fill('Browser');
  await page.keyboard.press('Enter');
  await page.getByRole('radio', { name: /^10/ }).click();
  await settle();
  await page.getByRole('radio', { name: 'Pause' }).click();
  await settle();
  await answerExam(page, 'exchange-clusters', 25);
  await button(page, 'Enter the room').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await page.getByRole('radio', { name: /^10/ }).click();
  await settle();
  await button(page, 'Finish lab').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Finish lab' }).click();
  files['evidence-unsigned'] = await finishExam(page);
  await answerExam(page, 'availability', 20);
  await settle();
  await goAnew(page, `${server.url}/`, '#/settings');
  files['progress'] = await download(page, 'Export progress');
  files['browser'] = await page.evaluate(`new Promise((resolve) => {
    indexedDB.open('cluster-room').onsuccess = ({ target }) => {
      const store = target.result.transaction('kept').objectStore('kept');
      const [keys, values] = [store.getAllKeys(), store.getAll()];
      values.onsuccess = () => resolve(Object.fromEntries(keys.result.map((key, i) => [key, values.result[i]])));
    };
  })`);
  // Finish the stored, unfinished exam to record the result that this release calculates for it.
  await goAnew(page, `${server.url}/`, '#/practice/availability');
  files['evidence-continued'] = await finishExam(page);
}

export async function recordCenter(folder: string): Promise<void> {
  const [browser] = await Promise.all([launch(), server.start()]);
  try {
    await trainer.logOn(server.password);
    const room = await trainer.makeClass({ seeds: 'same' });
    const remainingInClass = await recordClass(room);
    await recordBrowser(await newPage(browser, { reducedMotion: true }), room.pin);
    const sitting = await trainer.ask<ClassRecord>('POST', 'trainer/exams', {
      title: 'Final exam',
      examId: 'exchange-clusters',
      password: '',
      draw: 'same',
      keptDays: 365,
      from: Date.now(),
      until: Date.now() + 4 * 3_600_000,
    });
    const { remaining, ...exam } = await recordSitting(sitting);
    files['center'] = {
      recordedAt: Date.now(),
      password: server.password,
      signingKey: (await trainer.ask<{ key: string }>('GET', 'key')).key,
      class: room,
      desks: await trainer.desks(room.id),
      sitting,
      tokens,
      remaining: { class: remainingInClass, lab: remaining },
      ...exam,
    } satisfies Center;
  } finally {
    await Promise.all([browser.close(), server.kill()]);
  }
  new Sqlite('center/classes.db').exec('pragma wal_checkpoint(truncate)');
  writeFileSync(join(folder, 'classes.db.gz'), gzipSync(readFileSync('center/classes.db')));
  for (const [name, value] of Object.entries(files))
    writeFileSync(join(folder, `${name}.json.gz`), gzipSync(JSON.stringify(value)));
}
