import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { readFixture } from '../released/fixtures.ts';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { pollUntil } from '../support/class/crash-test.ts';
import { DeskClient } from '../support/class/desk-client.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { ServerProcess } from '../support/class/server-process.ts';
import { findFreePort } from '../support/free-port.ts';
import { InstalledPackage } from '../support/installed-package.ts';
import { playLevelZero } from '../support/play/level-zero.ts';
import { isFullSweep } from '../support/sample.ts';
import { openGamePage } from '../support/screens/game-page.ts';

async function expectPlayableAt(address: string): Promise<void> {
  const page = await openGamePage(await workerBrowser(), address);
  await page.getByRole('link', { name: 'Start now' }).click();
  await page.getByRole('button', { name: 'Enter the rack room' }).click();
  await page.waitForFunction(() => performance.getEntriesByName('room-playable').length > 0);
  await playLevelZero(page);
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
}

const isRepository = spawnSync('git', ['rev-parse', '--verify', 'HEAD']).status === 0;

// Only committed files are tested, because those are what users install. That takes a second installation of
// the dependencies and a second build, so it is part of the soak run.
if (isRepository && isFullSweep())
  it('the package, installed from a Git URL, plays level 00 to its debrief', async () => {
    const installed = new InstalledPackage();
    onTestFinished(() => installed.remove());
    const done = await installed.install(`git+${pathToFileURL(process.cwd()).href}`);
    expect(done.code, done.text).toBe(0);
    expect((await installed.run('ls', 'node_modules/cluster-room')).text).not.toMatch(
      /^(?:src|test|scripts)$/m,
    );
    const won = await installed.run(
      'npx',
      '--no',
      'cluster-room',
      'sim',
      'play',
      '01-first-cluster',
      '--solution',
    );
    expect(won.code, won.text).toBe(0);
    await expectPlayableAt(await installed.serve('--port', String(await findFreePort())));
  });

describe('the package, installed in an empty folder', () => {
  const installed = new InstalledPackage();
  let port: string;
  beforeAll(async () => {
    execFileSync(process.execPath, ['--import', 'tsx', 'scripts/build.ts', 'program']);
    // Skip lifecycle scripts. They would rebuild the game while other browser tests are using it.
    const where = ['--prefix', process.cwd(), '--pack-destination', installed.folder];
    const packed = await installed.run('npm', 'pack', process.cwd(), '--ignore-scripts', ...where);
    expect(packed.code, packed.text).toBe(0);
    const done = await installed.install('./cluster-room-0.1.0.tgz');
    expect(done.code, done.text).toBe(0);
    port = String(await findFreePort());
  });
  afterAll(() => installed.remove());

  const start = (...args: readonly string[]) => installed.run('npx', 'cluster-room', ...args);

  it('unpacks to at most 55 MB, with one copy of the archive', () => {
    const root = join(installed.folder, 'node_modules/cluster-room');
    const names = readdirSync(root, { recursive: true, encoding: 'utf8' });
    const files = names.map((name) => statSync(join(root, name))).filter((stats) => stats.isFile());
    expect(files.reduce((bytes, { size }) => bytes + size, 0)).toBeLessThanOrEqual(55_000_000);
    expect(names.filter((name) => name.includes('rules-9'))).toEqual([
      join('dist/assets/archive/rules-9.js'),
    ]);
  });

  it('verifies evidence with the archived engine, levels and questions of an earlier release', async () => {
    const file = join(installed.folder, 'evidence.json');
    writeFileSync(file, readFixture('10/evidence-unsigned.json'));
    const verified = await start('sim', 'evidence', file);
    expect(verified).toMatchObject({
      code: 0,
      text: expect.stringContaining('Played with rules version 10'),
    });
  });

  it('opens the browser and plays level 00 to its debrief', async () => {
    const address = await installed.serve('--port', port);
    expect(address).toBe(`http://127.0.0.1:${port}/`);
    await expect.poll(() => installed.lastOpenedUrl()).toBe(address);
    await expectPlayableAt(address);
  });

  it('reuses an instance that is already running on the port', async () => {
    const again = await start('--port', port);
    expect(again).toMatchObject({ code: 0, text: expect.stringContaining('is already running') });
  });

  it('suggests --port instead of switching ports when its port is in use', async () => {
    const other = createServer((_request, response) => response.end('something else'));
    await new Promise<void>((done) => other.listen(0, '127.0.0.1', done));
    const busy = (other.address() as AddressInfo).port;
    const result = await start('--port', String(busy));
    expect(result.code).toBe(2);
    expect(result.text).toContain(`Port ${busy} is already in use by another program.`);
    expect(result.text).toContain('--port');
    other.close();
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
