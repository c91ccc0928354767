import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { productVersion } from '#version';
import type { ServerFixture } from '../released/fixture-types.ts';
import { readFixture, readJsonFixture } from '../released/fixtures.ts';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { CourseClient } from '../support/class/course.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { closeBriefing, joinClass } from '../support/class/pages.ts';
import { canTestPlatform } from '../support/find-program.ts';
import { findFreePort } from '../support/free-port.ts';
import { completeLevelZero, enterLevelZero } from '../support/play/level-zero.ts';
import { openGamePage } from '../support/screens/game-page.ts';
import { WindowsFolder } from '../support/windows-folder.ts';

const { WINDOWS_NODE = '' } = process.env;
const APP = `app-${productVersion.version}`;

describe.runIf(WINDOWS_NODE !== '' && canTestPlatform('wine', 'wineserver'))(
  'the Windows folder, under Wine',
  () => {
    let folder: WindowsFolder;
    let zip: Uint8Array;
    let port: string;
    let url: string;

    beforeAll(async () => {
      folder = new WindowsFolder();
      const release = join(folder.root, 'release');
      await promisify(execFile)('npm', ['run', 'release', '--', release, '--windows-node', WINDOWS_NODE]);
      zip = readFileSync(join(release, `cluster-room-${productVersion.version}-windows.zip`));
      folder.extract(zip);
      await folder.setUpWine();
      port = String(await findFreePort());
      url = `http://127.0.0.1:${port}`;
    });
    afterEach(() => folder.stop());
    afterAll(() => folder.remove());

    const teach = (ready = /Ctrl\+C/) =>
      folder.launch('Teach.cmd', ['--host', '127.0.0.1', '--port', port], ready);

    async function signIn(password: string): Promise<InstructorClient> {
      const instructor = new InstructorClient(url);
      await instructor.signIn(password);
      return instructor;
    }

    it('serves the game, and opens it again at a second start', async () => {
      await folder.launch('Play.cmd', ['--port', port], /Ctrl\+C/);
      await folder.launch('Play.cmd', ['--port', port], /already running/);
      const page = await openGamePage(await workerBrowser(), `${url}/`);
      await enterLevelZero(page);
      expect(pageProblems(page)).toEqual([]);
      await page.context().close();
    });

    it('keeps a grade through a restart and a replacement of the program', async () => {
      const [, password = ''] = /password (\w+)/.exec(await teach()) ?? [];
      await teach(/already running/);
      const course = await CourseClient.create(await signIn(password), ['00-first-five-minutes']);
      const page = await joinClass(
        await newPage(await workerBrowser()),
        { url },
        course.record.pin,
        'Jürgen',
      );
      await page.locator('.course-code').waitFor();
      await course.setState(0, 'current');
      await closeBriefing(page);
      await completeLevelZero(page);
      const readRows = async () => (await course.gradebook()).rows;
      await expect.poll(readRows, { timeout: 60_000 }).toMatchObject([{ name: 'Jürgen', total: 100 }]);
      await page.context().close();
      const rows = await readRows();
      expect(existsSync(join(folder.path, 'data/classes.db'))).toBe(true);

      await folder.stop();
      await teach();
      expect(await readRows()).toEqual(rows);

      await folder.stop();
      rmSync(join(folder.path, APP), { recursive: true });
      await teach(/Extract All/);
      folder.extract(zip);
      await teach();
      expect(await readRows()).toEqual(rows);
    });

    it('opens a data folder of version 1.0.0', async () => {
      const data = join(folder.path, 'data');
      rmSync(data, { recursive: true, force: true });
      mkdirSync(data);
      writeFileSync(join(data, 'classes.db'), readFixture('14/classes.db'));
      const fixture = readJsonFixture<ServerFixture>('14/center.json');
      await teach();
      const desks = await (await signIn(fixture.password)).desks(fixture.class.id);
      expect(desks.map(({ name, row }) => [name, row?.lostUserMs])).toEqual(
        fixture.desks.map(({ name, row }) => [name, row?.lostUserMs]),
      );
    });

    it('takes over the classes and the firewall path of 1.1.0, whose launcher then starts the new version', async () => {
      const earlier = join(folder.root, 'Downloads', 'cluster-room-1.1.0-windows', 'Cluster Room');
      const fixture = readJsonFixture<ServerFixture>('14/center.json');
      for (const name of ['data', 'app-earlier']) mkdirSync(join(earlier, name), { recursive: true });
      writeFileSync(join(earlier, 'data/classes.db'), readFixture('14/classes.db'));
      for (const name of ['Teach.cmd', 'app-earlier/node.exe']) writeFileSync(join(earlier, name), '');
      rmSync(join(folder.path, 'data'), { recursive: true, force: true });
      const countDesks = async () => (await (await signIn(fixture.password)).desks(fixture.class.id)).length;

      folder.path = join(folder.root, 'Downloads', 'cluster-room-windows (1)', 'Cluster Room');
      folder.extract(zip);
      expect(await teach()).toContain('Your data was moved');
      expect(await countDesks()).toBe(fixture.desks.length);
      expect((await promisify(execFile)('ps', ['-e', '-ww', '-o', 'args'])).stdout).toMatch(
        /app-earlier.node\.exe.*cluster-room\.js/,
      );

      await folder.stop();
      const updated = folder.path;
      folder.path = earlier;
      await teach();
      folder.path = updated;
      expect(await countDesks()).toBe(fixture.desks.length);
    });

    it.each([
      ['cluster-room.js', /stopped unexpectedly.*Press any key/s],
      ['windows-launcher.js', /Press any key/],
    ])('keeps the window open if %s ends with a negative exit code', async (entry, expected) => {
      const file = join(folder.path, APP, 'program/cli', entry);
      const original = readFileSync(file);
      onTestFinished(() => writeFileSync(file, original));
      writeFileSync(file, 'process.exit(-1073741819)');
      expect(await folder.launch('Play.cmd', [], /Press any key/)).toMatch(expected);
    });

    it('says why it cannot store its data', async () => {
      const data = join(folder.path, 'data');
      rmSync(data, { recursive: true, force: true });
      writeFileSync(data, '');
      expect(await teach(/cannot/)).toMatch(/data folder .* cannot be used/);
    });
  },
);
