import { spawnSync } from 'node:child_process';
import { readdirSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { globSync } from 'tinyglobby';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { productVersion } from '#version';
import { hashBuildInputs } from '../../scripts/build-records.ts';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { findFreePort } from '../support/free-port.ts';
import { InstalledPackage } from '../support/installed-package.ts';
import { enterLevelZero, playLevelZero } from '../support/play/level-zero.ts';
import { isFullSweep } from '../support/sample.ts';
import { openGamePage } from '../support/screens/game-page.ts';
import { LONG_TIMEOUTS } from '../support/timeouts.ts';

async function expectPlayableAt(address: string): Promise<void> {
  const page = await openGamePage(await workerBrowser(), address);
  await enterLevelZero(page);
  await playLevelZero(page);
  await page.getByRole('link', { name: 'Continue to the introduction' }).click();
  await page.evaluate('location.hash = "#/course"');
  await page.getByRole('region', { name: 'Up next' }).getByText('Introduction: Why clusters exist').waitFor();
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
}

describe('the package, installed in an empty folder', () => {
  const installed = new InstalledPackage();
  let port: string;
  // Global setup has already built the game and the program.
  beforeAll(async () => {
    const packed = await installed.run('npm', 'pack', '--ignore-scripts', '--loglevel=warn', process.cwd());
    expect(packed.code, packed.text).toBe(0);
    const done = await installed.install(`./cluster-room-${productVersion.version}.tgz`);
    expect(done.code, done.text).toBe(0);
    port = String(await findFreePort());
  }, LONG_TIMEOUTS.build);
  afterAll(() => installed.remove());
  const start = (...args: readonly string[]) => installed.run('npx', '--no', '--', 'cluster-room', ...args);

  it('shows its version and build', async () => {
    expect(await start('--version')).toEqual({
      code: 0,
      text: `${productVersion.version}+${hashBuildInputs().slice(0, 8)}\n`,
    });
  });

  it('unpacks to at most 65 MB, with all content and one copy of the archive', () => {
    const root = join(installed.folder, 'node_modules/cluster-room');
    const names = readdirSync(root, { recursive: true, encoding: 'utf8' });
    const files = names.map((name) => statSync(join(root, name))).filter((stats) => stats.isFile());
    expect(files.reduce((bytes, { size }) => bytes + size, 0)).toBeLessThanOrEqual(65_000_000);
    expect(names.filter((name) => name.includes('rules-9'))).toEqual([
      join('dist/assets/archive/rules-9.js'),
    ]);
    // The program reads these folders, and its help refers to the documentation.
    for (const folder of ['courses', 'docs', 'exams', 'items', 'learning-path', 'levels']) {
      const listFiles = (cwd: string) => globSync(`${folder}/**`, { cwd }).toSorted();
      expect(listFiles(root), folder).toEqual(listFiles(process.cwd()));
      expect(listFiles(root), folder).not.toEqual([]);
    }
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

  it('opens the page of a class server that is already running on the data folder', async () => {
    const args = [
      'class',
      '--host',
      '127.0.0.1',
      '--port',
      String(await findFreePort()),
      '--data',
      'classes',
    ];
    const address = await installed.serve(...args, '--no-open');
    expect(await start(...args)).toMatchObject({
      code: 0,
      text: expect.stringContaining('is already running'),
    });
    await expect.poll(() => installed.lastOpenedUrl()).toBe(`${address}#/trainer`);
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
});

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
