import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { simVersion } from '#domain';
import { type ExamEvidence, formatCertificateNumber, isCorrectAnswer } from '#exam';
import { questions } from '../../src/released/archive/questions-8a3d0fce.js';
import { readFixture, readJsonFixture } from '../released/fixtures.ts';
import { NextRelease } from '../released/next-release.ts';
import { serverFixture, startUpgradedServer } from '../released/upgraded-server.ts';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import type { ServerProcess } from '../support/class/server-process.ts';
import { importText, openGamePage, reloadAtRoute, seedBrowserStore } from '../support/screens/game-page.ts';

let next: NextRelease;
let server: ServerProcess;
let page: Page;
const go = (hash: string) => reloadAtRoute(page, `${server.url}/`, hash);

beforeAll(async () => {
  next = new NextRelease();
  await next.buildGame();
  server = await startUpgradedServer(next);
  page = await openGamePage(await workerBrowser(), `${server.url}/`);
  for (const [key, value] of Object.entries(readJsonFixture<object>('10/browser.json')))
    await seedBrowserStore(page, key, value);
}, 300_000);

afterAll(async () => {
  await page?.context().close();
  await server?.kill();
  next.remove();
});

it('a released profile opens its finished and unfinished runs, and loads an archive only for the latter', async () => {
  // Outside startup, a lazy import requests its file twice, the second time from the cache.
  const archives = new Set<string>();
  page.on('request', (request) => {
    for (const name of /\w+(?=-8a3d0fce)|rules-9/.exec(request.url()) ?? []) archives.add(name);
  });
  await go('#/debrief/28-the-red-light');
  await page.getByText('Gold').first().waitFor();
  expect([...archives]).toEqual([]);
  await go('#/play/04-first-virtual-server');
  await page.getByRole('radio', { name: 'Pause' }).waitFor();
  expect([...archives]).toEqual(['engine']);
});

it('a finished exam is reviewed with its original answer keys', async () => {
  const evidence = readJsonFixture<ExamEvidence>('10/evidence-unsigned.json');
  const missed = evidence.sitting.tasks.filter(
    (task) =>
      task.kind === 'room' ||
      !questions.items.some((item) => item.id === task.id && isCorrectAnswer(item, task.answer)),
  );
  await go(`#/practice/exchange-clusters/${formatCertificateNumber(evidence)}`);
  await page
    .getByRole('checkbox', { name: new RegExp(`\\b${missed.length}\\b`) })
    .first()
    .check();
  expect(await page.locator('.exam-review > li > .app-eyebrow').allTextContents()).toEqual(
    missed.map((task) => `Task ${evidence.sitting.tasks.indexOf(task) + 1}`),
  );
});

it('an unfinished exam gets the score that the release would have given', async () => {
  await go('#/practice/availability');
  await page.getByRole('button', { name: 'End exam' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'End exam' }).click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Save evidence file' }).click(),
  ]);
  const { result, items } = readJsonFixture<ExamEvidence>('10/evidence-continued.json');
  expect(JSON.parse(readFileSync(await download.path(), 'utf8'))).toMatchObject({ result, items });
});

it('a class seat continues, and the instructor can debrief runs from both releases', async () => {
  const api = new InstructorClient(server.url);
  await api.signIn(serverFixture.password);
  await go(`#/class/${serverFixture.class.pin}`);
  await page.getByRole('radio', { name: '10×' }).click();
  await expect
    .poll(async () => (await api.desks(serverFixture.class.id)).at(-1)?.attempts, { timeout: 60_000 })
    .toMatchObject([{ doubt: null, simVersion: simVersion + 1 }]);
  await go(`#/trainer/${serverFixture.class.id}/debrief`);
  await page.getByLabel('Password').fill(serverFixture.password);
  await page.keyboard.press('Enter');
  await page
    .locator('.class-timeline li')
    .nth(serverFixture.desks.length - 1)
    .waitFor();
  await page
    .getByRole('link', { name: /Open debrief/ })
    .first()
    .click();
  await page.getByText('Gold').first().waitFor();
  expect(pageProblems(page)).toEqual([]);
});

it('a released progress file imports', async () => {
  page = await openGamePage(await workerBrowser(), `${server.url}/`);
  await importText(page, readFixture('10/progress.json').toString());
  await page.getByText('Your progress and 2 runs were imported.').waitFor();
  await go('#/debrief/28-the-red-light');
  await page.getByText('Gold').first().waitFor();
  expect(pageProblems(page)).toEqual([]);
});
