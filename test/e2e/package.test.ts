import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { build } from 'vite';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { DeskClient } from '../support/class/desk-client.ts';
import { ServerProcess } from '../support/class/server-process.ts';
import { Trainer } from '../support/class/trainer.ts';
import { until } from '../support/class/trial.ts';
import { InstalledPackage } from '../support/installed-package.ts';
import { pointerHands } from '../support/play/pointer-hands.ts';
import { freePort } from '../support/serve-built-app.ts';

describe('the package, installed in an empty folder', () => {
  const installed = new InstalledPackage();
  let port: string;
  beforeAll(async () => {
    await build({ configFile: 'scripts/vite/program.config.ts', logLevel: 'warn' });
    // The game itself was built for all browser tests, which use it meanwhile: no script may build it again.
    const where = ['--prefix', process.cwd(), '--pack-destination', installed.folder];
    const packed = await installed.run('npm', 'pack', process.cwd(), '--ignore-scripts', ...where);
    expect(packed.code, packed.text).toBe(0);
    const done = await installed.install('./cluster-room-0.1.0.tgz');
    expect(done.code, done.text).toBe(0);
    port = String(await freePort());
  });
  afterAll(() => installed.remove());

  const start = (...words: readonly string[]) => installed.run('npx', 'cluster-room', ...words);

  it('serves a room that can be played, and opens the browser', async () => {
    const address = await installed.serve('--port', port);
    expect(address).toBe(`http://127.0.0.1:${port}/`);
    await expect.poll(() => installed.opened()).toBe(address);
    const page = await newPage(await workerBrowser());
    await page.goto(`${address}#/play/01-first-cluster?seed=7`);
    await page.getByRole('radio', { name: 'Pause' }).click();
    await pointerHands(page).connect('NODE1/nic1', 'LAN-SW1/2');
    await page.getByText('4 cables are plugged in.').waitFor();
    expect(pageProblems(page)).toEqual([]);
    await page.context().close();
  });

  it('opens the game that runs on its port already', async () => {
    const again = await start('--port', port);
    expect(again).toMatchObject({ code: 0, text: expect.stringContaining('runs already') });
  });

  it('takes no other port when its own is busy, and says how to choose', async () => {
    const other = createServer((_request, response) => response.end('something else'));
    await new Promise<void>((done) => other.listen(0, '127.0.0.1', done));
    const busy = (other.address() as AddressInfo).port;
    const refused = await start('--port', String(busy));
    expect(refused.code).toBe(2);
    expect(refused.text).toContain(`Another program uses port ${busy}.`);
    expect(refused.text).toContain('--port');
    other.close();
  });

  it('wins a level by its solution, and ends as the checkout does for bad input', async () => {
    const won = await start('sim', 'play', '01-first-cluster', '--solution');
    expect(won.code, won.text).toBe(0);
    expect((await start('sim', 'play', '01-first-cluster')).code).toBe(1);
    expect((await start('sim', 'play', 'no-level')).code).toBe(2);
    expect(await start('--port', 'x')).toMatchObject({
      code: 2,
      text: expect.stringContaining("'x' is invalid. Use a whole number from 1 to 65535."),
    });
  });

  it('serves a class and lives through what its desks do', async () => {
    const program = join(installed.folder, 'node_modules/cluster-room/program/cli/cluster-room.js');
    const data = join(installed.folder, 'classes');
    const server = new ServerProcess(await freePort(), ['--data', data], [program]);
    await server.start();
    const trainer = new Trainer(server.url);
    await trainer.logOn(server.password);
    const { id, pin } = await trainer.makeClass();
    const desk = await DeskClient.sitDown(trainer, server.url, pin, 'Anna');
    desk.work(60_000);
    await until(() => desk.isAllKept(), 'the log');
    expect(await trainer.desks(id)).toMatchObject([{ doubt: null, row: { now: 60_000 } }]);
    desk.close();
    await server.kill();
  });
});
