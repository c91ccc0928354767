import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type ClassRecord, omitActivities } from '#classroom';
import { simVersion } from '#domain';
import { type ExamEvidence, formatCertificateNumber, isCorrectAnswer } from '#exam';
import type { ProgressFile } from '../../src/app/platform/progress/progress-file.ts';
import { releases } from '../../src/released/releases.ts';
import type { ServerFixture } from '../released/fixture-types.ts';
import { readFixture, readJsonFixture } from '../released/fixtures.ts';
import { NextRelease } from '../released/next-release/next-release.ts';
import { readReleasedBank } from '../released/released-bank.ts';
import { UpgradedServer } from '../released/upgraded-server.ts';
import { clearPageProblems, pageProblems, workerBrowser } from '../support/browser.ts';
import { menuButton, setSpeed } from '../support/play/controls.ts';
import { isFullSweep } from '../support/sample.ts';
import { importText, openGamePage, reloadAtRoute, seedBrowserStore } from '../support/screens/game-page.ts';
import { LONG_TIMEOUTS } from '../support/timeouts.ts';

let next: NextRelease;
beforeAll(async () => {
  next = new NextRelease();
  await next.buildProgram();
  await next.buildGame();
}, LONG_TIMEOUTS.build);
afterAll(() => next.remove());

/** The sample has the newest and the oldest profile. */
const tested = releases.filter(
  (release) => isFullSweep() || [releases[0], releases.at(-1)].includes(release),
);

describe.each(tested)('the browser profile of release $commit in the simulated release', (release) => {
  const read = <T>(name: string) => readJsonFixture<T>(`${release.simVersion}/${name}.json`);
  const center = read<ServerFixture>('center');
  let server: UpgradedServer;
  let page: Page;
  const go = (hash: string) => reloadAtRoute(page, `${server.url}/`, hash);

  beforeAll(async () => {
    const options = {
      release: String(release.simVersion),
      source: 'database',
      program: next.program,
    } as const;
    server = await UpgradedServer.start(options);
    // The recorded quizzes and exams are still running, so the server would withhold the self-study exams' keys.
    const { classes } = await server.instructor.request<{ classes: ClassRecord[] }>('GET', 'trainer/classes');
    for (const { id } of omitActivities(classes))
      if (id !== center.class.id) await server.instructor.request('DELETE', `trainer/classes/${id}`);
    page = await openGamePage(await workerBrowser(), `${server.url}/`);
    // The instructor signs in again below.
    const { trainer: _, ...profile } = read<Record<string, unknown>>('browser');
    for (const [key, value] of Object.entries(profile)) await seedBrowserStore(page, key, value);
  });
  afterAll(async () => {
    await page?.context().close();
    await server?.stop();
  });

  /** Lets downloads fail until the view reports it, reloads the view, and returns the requested archive files. */
  async function openAfterFailure(hash: string, failing: RegExp): Promise<readonly string[]> {
    const names = new Set<string>();
    let isOffline = true;
    await page.route('**/assets/archive/*', (route) => {
      const { pathname } = new URL(route.request().url());
      names.add(pathname.replace(/.*\//, ''));
      return isOffline && failing.test(pathname) ? route.abort('internetdisconnected') : route.continue();
    });
    await go(hash);
    const reload = page.getByRole('button', { name: 'Reload view' });
    await reload.waitFor();
    isOffline = false;
    await reload.click();
    await page.unrouteAll();
    clearPageProblems(page);
    return [...names];
  }

  it('opens a finished run without the archive', async () => {
    await go('#/debrief/28-the-red-light');
    await page.getByText('Gold').first().waitFor();
    const urls = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
    expect(urls.filter((url) => url.includes('/archive/'))).toEqual([]);
  });

  it('resumes an unfinished run with only the archived engine, even if its first download fails', async () => {
    const requested = await openAfterFailure('#/play/04-first-virtual-server', /\.js$/);
    await menuButton(page, 'speed').waitFor();
    expect(requested).toEqual([`engine-${release.commit}.js`]);
  });

  it('reviews a finished exam with its original answer keys, even if their first download fails', async () => {
    const evidence = read<ExamEvidence>('evidence-unsigned');
    const { items } = await readReleasedBank(release.commit);
    const missed = evidence.sitting.tasks.filter(
      (task) =>
        task.kind === 'room' ||
        !items.some((item) => item.id === task.id && isCorrectAnswer(item, task.answer)),
    );
    await openAfterFailure(`#/practice/exchange-clusters/${formatCertificateNumber(evidence)}`, /\.bin$/);
    await page
      .getByRole('checkbox', { name: new RegExp(`\\b${missed.length}\\b`) })
      .first()
      .check();
    expect(await page.locator('.exam-review > li > .app-eyebrow').allTextContents()).toEqual(
      missed.map((task) => `Task ${evidence.sitting.tasks.indexOf(task) + 1}`),
    );
  });

  it('gives an unfinished exam the score that the release would have given', async () => {
    await go('#/practice/availability');
    await page.getByRole('button', { name: 'End exam' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'End exam' }).click();
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Save evidence file' }).click(),
    ]);
    const { result, items } = read<ExamEvidence>('evidence-continued');
    expect(JSON.parse(readFileSync(await download.path(), 'utf8'))).toMatchObject({ result, items });
  });

  it('continues a class seat, and the instructor can debrief runs from both releases', async () => {
    await go(`#/class/${center.class.pin}`);
    await setSpeed(page, '10×');
    await expect
      .poll(async () => (await server.instructor.desks(center.class.id)).at(-1)?.attempts, {
        timeout: 60_000,
      })
      .toMatchObject([{ doubt: null, simVersion: simVersion + 1 }]);
    await go(`#/trainer/${center.class.id}/debrief`);
    await page.getByLabel('Password').fill(center.password);
    await page.keyboard.press('Enter');
    await page
      .locator('.class-timeline li')
      .nth(center.desks.length - 1)
      .waitFor();
    await page
      .getByRole('link', { name: /Open debrief/ })
      .first()
      .click();
    await page.getByText('Gold').first().waitFor();
    expect(pageProblems(page)).toEqual([]);
  });

  it('imports the progress file', async () => {
    page = await openGamePage(await workerBrowser(), `${server.url}/`);
    await importText(page, readFixture(`${release.simVersion}/progress.json`).toString());
    const { runs } = read<ProgressFile>('progress');
    await page.getByText(`Your progress and ${runs.length} runs were imported.`).waitFor();
    await go('#/debrief/28-the-red-light');
    await page.getByText('Gold').first().waitFor();
    expect(pageProblems(page)).toEqual([]);
  });
});
