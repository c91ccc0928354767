import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { readQuestionBank } from '#courseware';
import { productVersion } from '#version';
import { hashBuildInputs } from '../../scripts/build-records.ts';
import { unpackSuspendEntries } from '../../src/app/lms/suspend-data.ts';
import { readFixture } from '../released/fixtures.ts';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { CourseClient } from '../support/class/course.ts';
import { pollUntil } from '../support/class/crash-test.ts';
import { DeskClient } from '../support/class/desk-client.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { downloadWith, findInMenu, signInAsInstructor } from '../support/class/pages.ts';
import { ServerProcess } from '../support/class/server-process.ts';
import { findFreePort } from '../support/free-port.ts';
import { InstalledPackage } from '../support/installed-package.ts';
import { LmsServer } from '../support/lms/lms-server.ts';
import { openLms } from '../support/lms/start-lms.ts';
import { completeLevelZero, enterLevelZero } from '../support/play/level-zero.ts';
import { enterCorrectAnswer } from '../support/question-page.ts';
import { importRun, openGamePage } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { wonSession } from '../support/screens/session-fixtures.ts';
import { serveFolder } from '../support/static-site.ts';
import { LONG_TIMEOUTS } from '../support/timeouts.ts';

const LEVEL_ZERO = '00-first-five-minutes';
const PREFIX = `cluster-room-${productVersion.version}`;
const VERSION = `${productVersion.version}+${hashBuildInputs().slice(0, 8)}`;

const installed = new InstalledPackage();
const releaseFolder = join(installed.folder, 'release');
const readReleaseFile = (name: string) => readFileSync(join(releaseFolder, name));
const makeRelease = () => installed.run('npm', '--prefix', process.cwd(), 'run', 'release', releaseFolder);

// Everything is already built, so this does not replace the files that other browser tests are using.
beforeAll(async () => {
  const made = await makeRelease();
  expect(made.code, made.text).toBe(0);
}, LONG_TIMEOUTS.build);
afterAll(() => installed.remove());

describe('the release', () => {
  it('has the package, the site, a SCORM package for each built-in plan, and their checksums', () => {
    const plans = readdirSync('courses').map((name) => `${PREFIX}-${basename(name, '.yaml')}-scorm-2004.zip`);
    const names = [`${PREFIX}.tgz`, `${PREFIX}-site.zip`, ...plans].sort();
    expect(readdirSync(releaseFolder).sort()).toEqual(['SHA256SUMS', ...names]);
    const hashOf = (name: string) => createHash('sha256').update(readReleaseFile(name)).digest('hex');
    expect(String(readReleaseFile('SHA256SUMS'))).toBe(
      names.map((name) => `${hashOf(name)}  ${name}\n`).join(''),
    );
  });

  it('is not written to a folder that has other files', async () => {
    expect(await makeRelease()).toMatchObject({ code: 2, text: expect.stringContaining('is not empty') });
  });

  it('has a site that opens level 00, a debrief and a question under a subpath, on a host that omits _ and . files', async () => {
    const folder = join(installed.folder, 'site');
    const files = Object.entries(unzipSync(readReleaseFile(`${PREFIX}-site.zip`)));
    const isOmitted = (name: string) => /(?:^|\/)[_.]/.test(name);
    for (const [name, bytes] of files.filter(([name]) => !isOmitted(name))) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), bytes);
    }
    const site = await serveFolder(folder, '/training/cluster-room/');
    onTestFinished(() => site.close());
    // `package.test.ts` plays level 00 with the same files.
    const built = readdirSync('dist', { recursive: true, encoding: 'utf8' }).filter((name) =>
      statSync(join('dist', name)).isFile(),
    );
    expect(
      built.filter((name) => !readFileSync(join('dist', name)).equals(readFileSync(join(folder, name)))),
    ).toEqual([]);
    const page = await openGamePage(await workerBrowser(), site.url);
    await enterLevelZero(page);
    await page.goto(`${site.url}#/settings`);
    await importRun(page, wonSession());

    const question = readQuestionBank().items.find(({ kind }) => kind === 'multiple') ?? expect.fail();
    await page.goto(`${site.url}#/practice/question/${question.id}`);
    await page.locator('h1:focus').waitFor();
    await enterCorrectAnswer(page, question);
    await page.getByRole('button', { name: 'Check answer', exact: true }).press('Enter');
    await page.getByText('Your answer is correct.', { exact: true }).waitFor();
    expect(pageProblems(page)).toEqual([]);
    // The screens that were not visited must not need such a file either.
    expect(files.map(([name]) => name).filter(isOmitted)).toEqual([]);
  });

  it('has a SCORM package that plays level 00 and saves the result in the LMS', () =>
    expectPlayableInLms(readReleaseFile(`${PREFIX}-ninety-minutes-scorm-2004.zip`)));
});

/** Plays level 00 of a SCORM 2004 package in a mock LMS. */
async function expectPlayableInLms(zip: Uint8Array): Promise<void> {
  expect(readManifest(zip)).toContain(`Created with Cluster Room ${VERSION}`);
  const lms = new LmsServer(zip, '2004');
  await lms.open();
  onTestFinished(() => lms.close());
  const { page, game } = await openLms(lms);
  await game.locator(`a[href*="${LEVEL_ZERO}"]`).first().click();
  await game.getByRole('button', { name: 'Enter the rack room' }).click();
  await completeLevelZero(game);
  // The built-in plans do not grade level 00, so its result is a win instead of a score.
  const readProgress = () =>
    unpackSuspendEntries(String(lms.stored?.cmi['suspend_data'])).find(({ key }) => key === 'progress')
      ?.value;
  await expect
    .poll(readProgress, { timeout: 60_000 })
    .toMatchObject({ levels: { [LEVEL_ZERO]: { wins: 1 } } });
  expect([...pageProblems(page), ...lms.missing]).toEqual([]);
}

const readManifest = (zip: Uint8Array): string =>
  strFromU8(
    unzipSync(zip, { filter: ({ name }) => name === 'imsmanifest.xml' })['imsmanifest.xml'] ?? expect.fail(),
  );

describe("the release's package, installed in an empty folder", () => {
  beforeAll(async () => {
    const done = await installed.install(join(releaseFolder, `${PREFIX}.tgz`));
    expect(done.code, done.text).toBe(0);
  });

  const start = (...args: readonly string[]) => installed.run('node_modules/.bin/cluster-room', ...args);

  it('verifies evidence with the archived engine, levels and questions of an earlier release', async () => {
    const file = join(installed.folder, 'evidence.json');
    writeFileSync(file, readFixture('10/evidence-unsigned.json'));
    const verified = await start('sim', 'evidence', file);
    expect(verified).toMatchObject({
      code: 0,
      text: expect.stringContaining('Played with rules version 10'),
    });
  });

  it('plays a reference solution and returns the same exit codes as the source checkout', async () => {
    const won = await start('sim', 'play', '01-first-cluster', '--solution');
    expect(won.code, won.text).toBe(0);
    expect((await start('sim', 'play', '01-first-cluster')).code).toBe(1);
    expect((await start('sim', 'play', 'no-level')).code).toBe(2);
    expect(await start('--port', 'x')).toMatchObject({
      code: 2,
      text: expect.stringContaining("'x' is invalid. Use a whole number from 1 to 65535."),
    });
  });

  it('serves a class and verifies its runs', async () => {
    const { server, trainer: api } = await serveClass(installed);
    const { id, pin } = await api.createClass();
    const desk = await DeskClient.join(api, server.url, pin, 'Anna');
    desk.simulateActivity(60_000);
    await pollUntil(() => desk.isFullyAcknowledged(), 'the log');
    expect(await api.desks(id)).toMatchObject([{ doubt: null, row: { now: 60_000 } }]);
    desk.close();
  });

  it("lets an instructor download a course's SCORM package", async () => {
    const { server, trainer: api } = await serveClass(installed);
    const course = await CourseClient.create(api, [
      { lab: LEVEL_ZERO, weight: 0 },
      { quiz: 'Storage', topics: ['70-284.storage'], questions: 2, minutes: 10 },
    ]);
    const page = await signInAsInstructor(await workerBrowser(), server);
    onTestFinished(() => page.context().close());
    await page.getByRole('link', { name: /^Open: / }).click();
    // The list of courses has a menu with the same name.
    await page.getByRole('navigation', { name: 'Course pages' }).waitFor();
    await (await findInMenu(page, 'Clustering', 'Download SCORM package')).click();
    const download = page.getByRole('button', { name: 'Download', exact: true });
    await download.click();
    await page.getByRole('alert').getByText('give one a weight above 0').waitFor();
    expect(await findScreenProblems(page, 'SCORM download', 'dialog')).toEqual([]);
    await api.request('POST', `${course.path}/activities`, { lab: '01-first-cluster' });
    await page.getByRole('radio', { name: /^SCORM 1\.2/ }).check();
    const manifest = readManifest(await downloadWith(download));
    for (const text of ['<title>Clustering</title>', '<schemaversion>1.2<', VERSION, '01-first-cluster'])
      expect(manifest).toContain(text);
  });
});

async function serveClass({ folder }: InstalledPackage) {
  const program = join(folder, 'node_modules/cluster-room/program/cli/cluster-room.js');
  const server = new ServerProcess(
    await findFreePort(),
    ['--data', mkdtempSync(join(folder, 'classes-'))],
    [program],
  );
  onTestFinished(async () => void (await server.kill()));
  await server.start();
  const api = new InstructorClient(server.url);
  await api.signIn(server.password);
  return { server, trainer: api };
}
