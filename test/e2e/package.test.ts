import { mkdtempSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { build } from 'vite';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { instantiateLevel } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { pollUntil } from '../support/class/crash-test.ts';
import { DeskClient } from '../support/class/desk-client.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { closeBriefing, joinClass, readDisplayedPin, signInAsInstructor } from '../support/class/pages.ts';
import { ServerProcess } from '../support/class/server-process.ts';
import { InstalledPackage } from '../support/installed-package.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import { runAtPrompt } from '../support/play/prompt.ts';
import { selectSpeed } from '../support/play/ui-steps.ts';
import { findFreePort } from '../support/serve-built-app.ts';

describe('the package, installed in an empty folder', () => {
  const installed = new InstalledPackage();
  let port: string;
  beforeAll(async () => {
    await build({ configFile: 'scripts/vite/program.config.ts', logLevel: 'warn' });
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

  it('serves a playable game and opens the browser', async () => {
    const address = await installed.serve('--port', port);
    expect(address).toBe(`http://127.0.0.1:${port}/`);
    await expect.poll(() => installed.lastOpenedUrl()).toBe(address);
    const page = await newPage(await workerBrowser());
    await page.goto(`${address}#/play/01-first-cluster?seed=7`);
    await page.getByRole('radio', { name: 'Pause' }).click();
    await createPointerDriver(page).connect('NODE1/nic1', 'LAN-SW1/2');
    await page.getByText('4 cables are connected.').waitFor();
    expect(pageProblems(page)).toEqual([]);
    await page.context().close();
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

  it('takes a class through a troubleshooting level to the class debrief', async () => {
    const { server, trainer: api } = await serveClass(installed);
    const browser = await workerBrowser();
    const instructor = await signInAsInstructor(browser, server);
    const pin = await createUnpluggedCase(instructor);
    const bert = await DeskClient.join(api, server.url, pin, 'Bert');
    onTestFinished(() => bert.close());
    bert.playSolution();
    const anna = await joinClass(await newPage(browser, { reducedMotion: true }), server, pin, 'Anna');
    await closeBriefing(anna);
    const driver = createPointerDriver(anna);
    await selectSpeed(driver, 'Pause');
    await driver.connect('NODE2/nic1', 'LAN-SW1/3');
    await selectSpeed(driver, '10×');
    await driver.openScreen('NODE2');
    await runAtPrompt(driver, 'NODE2', [['net start clussvc', /start/]]);
    const close = anna.getByRole('button', { name: 'Close incident…' });
    const skipAhead = async () => {
      await anna.getByRole('button', { name: /next event/i }).press('Enter');
      return close.isVisible();
    };
    await expect.poll(skipAhead, { timeout: 180_000, interval: 200 }).toBe(true);
    await close.click();
    await anna.getByLabel('Faulty component').selectOption('NODE2');
    await anna.getByLabel('Root cause').selectOption({ label: 'Cable unplugged' });
    await anna.getByRole('button', { name: 'Submit report' }).click();
    const outcomes = async () => (await api.desks(bert.seat.classId)).map(({ row }) => row?.outcome);
    await expect.poll(outcomes, { timeout: 60_000 }).toEqual(['won', 'won']);
    await instructor.getByText('Diagnosis: Correct').waitFor();
    await instructor.getByRole('link', { name: 'Class debrief' }).click();
    await instructor.getByText('Anna: Correct (NODE2: Cable unplugged)').waitFor();
    for (const name of ['Anna', 'Bert'])
      await instructor.getByRole('img', { name: new RegExp(`Outages for ${name}: \\d`) }).waitFor();
    expect([...pageProblems(instructor), ...pageProblems(anna)]).toEqual([]);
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

/** The PIN selects the variant of level 28. Creates classes until one has the unplugged cable, and returns its PIN. */
async function createUnpluggedCase(page: Page): Promise<string> {
  const level = getBuiltInLevel('28-the-red-light');
  for (;;) {
    await page.getByLabel('Level').selectOption(level.id);
    await page.getByRole('button', { name: 'Create class' }).click();
    const pin = await readDisplayedPin(page);
    if (instantiateLevel(level, Number(pin)).drawn?.includes('plug')) return pin;
    await page.getByRole('link', { name: 'All classes' }).click();
  }
}
