import { readdirSync, statSync } from 'node:fs';
import { get } from 'node:http';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeAll, expect, it } from 'vitest';
import type { ClassRecord, PlannedQuiz } from '#classroom';
import { type ExamQuestion, FORM_LENGTH } from '#exam';
import { compileTaskLevels } from '../../src/courseware/level-json.ts';
import { readParallelForms } from '../../src/courseware/questions/parallel-forms.ts';
import { readCompiledQuestions } from '../../src/courseware/questions/read-question-bank.ts';
import { newPage, pageProblems } from '../support/browser.ts';
import { setUpServerAndBrowser } from '../support/class/browser-fixture.ts';
import { CourseClient } from '../support/class/course.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { signInAsInstructor } from '../support/class/pages.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

const fixture = setUpServerAndBrowser();
const { bank, retired } = readCompiledQuestions();
let api: InstructorClient;
let closePaper: () => Promise<unknown>;
beforeAll(async () => {
  api = new InstructorClient(fixture.server.url);
  await api.signIn(fixture.server.password);
});
afterEach(() => closePaper());

async function openExam(): Promise<void> {
  const settings = { title: 'June', examId: 'availability', password: '', draw: 'own', keptDays: 365 };
  const window = { from: Date.now() - 1000, until: Date.now() + 3_600_000 };
  const { id } = await api.request<ClassRecord>('POST', 'trainer/exams', { ...settings, ...window });
  closePaper = () => api.request('POST', `trainer/exams/${id}/close`, {});
}

/** Requests a path exactly as it is spelled, which `fetch` would normalize. */
const download = (path: string) =>
  new Promise<{ status: number | undefined; caching: string | undefined; text: string }>((done, failed) => {
    const headers = { 'accept-encoding': 'br, gzip' };
    get(fixture.server.url, { path, headers }, async (response) => {
      const bytes = Buffer.concat(await response.toArray());
      const text = (bytes[0] === 0x1f && bytes[1] === 0x8b ? gunzipSync(bytes) : bytes).toString();
      done({ status: response.statusCode, caching: response.headers['cache-control'], text });
    }).on('error', failed);
  });

const listPaths = () =>
  readdirSync('dist', { recursive: true, encoding: 'utf8' })
    .filter((name) => statSync(join('dist', name)).isFile())
    .map((name) => `/${name.replaceAll('\\', '/')}`);

/** Splits a text wherever a script could have an escape, so that its parts compare equal in any file. */
const toPhrases = (text: string): readonly string[] => text.split(/\\+[nu]?|["'`\n]/);
const MIN_PHRASE_LENGTH = 40;
/** A lab can quote the same command or message as a question. A single question has more phrases than this. */
const MAX_COINCIDENCES = 2;

/** Returns the files that contain secrets, with the first one that each of them has. */
async function findLeaks(secrets: readonly string[]): Promise<readonly string[]> {
  const phrases = new Set(secrets);
  const leaks: string[] = [];
  for (const path of listPaths()) {
    const found = new Set(toPhrases((await download(path)).text).filter((phrase) => phrases.has(phrase)));
    if (found.size > MAX_COINCIDENCES) leaks.push(`${path}: ${[...found][0]}`);
  }
  return leaks;
}

/** A question's ID accompanies its key in every file, and its stem and explanations in any copy under another ID. */
const listSecrets = (questions: readonly ExamQuestion[]): readonly string[] =>
  questions.flatMap(({ id, text }) => [
    id,
    ...Object.values(text)
      .flatMap(({ question, why }) => [question, ...Object.values(why)])
      .flatMap(toPhrases)
      .filter((phrase) => phrase.length >= MIN_PHRASE_LENGTH),
  ]);

it('no file of the game has a key to a running exam, however its path is spelled', async () => {
  closePaper = async () => {};
  const tasks = compileTaskLevels().flatMap(({ texts }) =>
    Object.values(texts).map(({ objectives, lessons }) => JSON.stringify([objectives, lessons])),
  );
  const secrets = [
    ...listSecrets(bank.items),
    // Some retired IDs are ordinary terms, such as `local-quorum`.
    ...listSecrets(retired).filter((secret) => secret.length >= MIN_PHRASE_LENGTH),
    ...tasks.flatMap(toPhrases).filter((phrase) => phrase.length >= MIN_PHRASE_LENGTH),
  ];
  const keyFiles = (await findLeaks(secrets)).map((leak) => leak.slice(0, leak.indexOf(':')));
  expect(keyFiles.filter((path) => path.includes('/archive/'))).not.toEqual([]);
  await openExam();
  expect(await findLeaks(secrets)).toEqual([]);
  const spellings = keyFiles.flatMap((path) => [
    ...['/', '?x', '#x', '.', '.gz', '.br', '::$DATA'].map((suffix) => path + suffix),
    ...['//', '/./', '/audio/../', '/%2e/', `${fixture.server.url}/`].map((prefix) => prefix + path.slice(1)),
    path.replace(/\/(.)(?=[^/]*$)/, (_, first: string) => `/%${first.charCodeAt(0).toString(16)}`),
    path.toUpperCase(),
  ]);
  for (const path of spellings) expect((await download(path)).status, path).toBe(423);
  await closePaper();
  for (const path of keyFiles)
    expect(await download(path), path).toMatchObject({ status: 200, caching: 'no-store' });
});

it('no file of the game has a key to a running posttest, and the practice questions stay available', async () => {
  const posttest: PlannedQuiz = {
    quiz: 'Posttest',
    assessment: 'posttest',
    topics: [],
    questions: FORM_LENGTH,
    minutes: 15,
  };
  const course = await CourseClient.create(api, [posttest]);
  const secrets = listSecrets(readParallelForms().items);
  closePaper = () => course.setState(0, 'closed');
  expect(await findLeaks(secrets)).toHaveLength(1);
  await course.setState(0, 'open');
  expect(await findLeaks(secrets)).toEqual([]);
  const page = await newPage(fixture.browser);
  await page.goto(`${fixture.server.url}/#/practice`);
  await page.getByRole('link', { name: 'Measure your learning' }).click();
  await page.getByRole('heading', { name: 'The pretest and posttest are unavailable for now' }).waitFor();
});

it('during an exam, practice explains its absence and returns afterward, and everything else works', async () => {
  await openExam();
  const { url } = fixture.server;
  const page = await newPage(fixture.browser);
  const unavailable = page.getByRole('heading', { name: 'Practice questions are unavailable for now' });
  for (const route of ['exams', `try/${bank.items[0]?.id}`, 'practice/tasks']) {
    await page.goto(`${url}/#/${route}`);
    await unavailable.waitFor();
  }
  await page.getByText(/It is scheduled to close on/).waitFor();
  expect(await findScreenProblems(page, 'practice withheld')).toEqual([]);
  for (const route of ['course', 'course/library', 'handbook', 'learn/01-why-clusters/introduction/1']) {
    await page.goto(`${url}/#/${route}`);
    await page.locator('main h1').first().waitFor();
    expect(await page.locator('.notice-page').count(), route).toBe(0);
  }
  await page.goto(`${url}/#/play/01-first-cluster?seed=7`);
  await page.waitForFunction(() => performance.getEntriesByName('room-playable').length > 0);
  const course = await CourseClient.create(api, ['01-first-cluster']);
  const instructor = await signInAsInstructor(fixture.browser, fixture.server);
  await instructor.goto(`${url}/#/trainer/${course.record.id}/course`);
  await instructor.getByRole('button', { name: 'Edit list' }).click();
  await instructor.getByRole('button', { name: 'Add quiz' }).click();
  await instructor.getByText('Questions from a module').click();
  await instructor.locator('.choice-list input').first().waitFor({ state: 'attached' });
  await page.goto(`${url}/#/practice`);
  await unavailable.waitFor();
  await closePaper();
  await page.getByRole('link', { name: 'Measure your learning' }).waitFor();
  expect([...pageProblems(page), ...pageProblems(instructor)]).toEqual([]);
});

it.each(['during', 'before'])(
  'a service worker that is installed %s an exam stores no keys',
  async (time) => {
    closePaper = async () => {};
    if (time === 'during') await openExam();
    const page = await newPage(fixture.browser, { keepsGame: true });
    await page.goto(`${fixture.server.url}/#/`);
    await page.evaluate(async () => {
      const earlier = await caches.open(`cluster-room ${location.origin}/ earlier build`);
      await earlier.put('/assets/earlier.js', new Response('"isRight":true'));
    });
    await page.getByText('Ready for offline use').waitFor();
    const listCachedKeys = () =>
      page.evaluate(async () => {
        const urls: string[] = [];
        for (const name of await caches.keys())
          for (const response of await (await caches.open(name)).matchAll())
            if ((await response.text()).includes('"isRight":true')) urls.push(response.url);
        return urls;
      });
    await expect.poll(listCachedKeys, { timeout: 30_000 }).toEqual([]);
  },
);
