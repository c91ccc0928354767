import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { request, type Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { initI18n } from '#i18n';
import { deleteAllData } from '../../../src/app/game/delete-user-data.ts';
import { listDiskCopies } from '../../../src/app/game/disk-copy/copy-requests.ts';
import { getCopyWriter } from '../../../src/app/game/disk-copy/copy-writer.ts';
import type { AppServices } from '../../../src/app/platform/services.ts';
import { diskCopyFailureStore } from '../../../src/app/platform/store/disk-copy-status.ts';
import { DIST_FOLDER, serveGame } from '../../../src/cli/game-server.ts';
import { getAccountName } from '../../../src/cli/progress-folder.ts';
import { createSoloGameHandler } from '../../../src/cli/progress-routes.ts';
import { runClusterRoomCli } from '../../../src/cli/run.ts';
import { findFreePort } from '../../support/free-port.ts';
import { openBrowser, stubBrowser } from '../../support/stub-browser.ts';

const TASKS = 'performance-tasks';
const realFetch = fetch;
let root: string;
let port: number;
let server: Server;
let browsers: AppServices[];

const dataFolder = () => join(root, 'data');
const accountFolder = () => join(dataFolder(), 'progress', getAccountName());
const flush = (services: AppServices) => getCopyWriter(services).flush();

async function startServer(): Promise<void> {
  port = await findFreePort();
  server = (await serveGame(port, createSoloGameHandler(dataFolder()))) as Server;
}

function stopServer(): Promise<unknown> {
  server.closeAllConnections();
  return new Promise((done) => server.close(done));
}

/** Opens an empty browser, and records the tasks as solved. */
async function play(...tasks: readonly string[]): Promise<AppServices> {
  const services = await openBrowser();
  browsers.push(services);
  getCopyWriter(services);
  if (tasks.length > 0) await services.storage.write(TASKS, tasks);
  await flush(services);
  return services;
}

async function restoreNewest(services: AppServices) {
  const { restoreDiskCopy } = await import('../../../src/app/game/disk-copy/restore-copy.ts');
  return restoreDiskCopy(services, (await listDiskCopies()).copies[0] ?? expect.fail('There is no copy'));
}

/** Returns the solved tasks in each copy. */
const readCopies = (): readonly string[] =>
  readdirSync(accountFolder())
    .map((id) => JSON.parse(readFileSync(join(accountFolder(), id, `${TASKS}.json`), 'utf8')).join())
    .toSorted();

beforeAll(() => initI18n('en'));
beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), 'disk-copy-'));
  browsers = [];
  stubBrowser();
  document.documentElement.dataset['diskCopy'] = '';
  vi.stubGlobal('fetch', (path: string, init: RequestInit) =>
    realFetch(`http://127.0.0.1:${port}${path}`, init),
  );
  await startServer();
});
afterEach(async () => {
  // Flushing also cancels each writer's timer.
  for (const services of browsers) await flush(services);
  await stopServer();
  diskCopyFailureStore.set(null);
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
  rmSync(root, { recursive: true });
});

describe('the copy on disk', () => {
  it('follows changes and removals without being asked, and has no token', async () => {
    const { storage } = await play('a');
    await storage.write('trainer', 'secret');
    await storage.write('study:quiz-settings', {});
    await storage.remove(TASKS);
    const listKeys = async () => (await listDiskCopies()).copies.map(({ keys }) => keys);
    await expect.poll(listKeys, { timeout: 20_000 }).toEqual([['study:quiz-settings']]);
  });

  it('is not changed by an empty or a different browser, or by their reset', async () => {
    await play('a');
    const empty = await play();
    await empty.settings.change((settings) => ({ ...settings, volume: 5 }));
    await flush(empty);
    const other = await play('b');
    expect(readCopies()).toEqual(['a', 'b']);
    for (const services of [empty, other]) await deleteAllData(services);
    await flush(other);
    expect(readCopies()).toEqual(['a']);
  });

  it('survives if someone else restores it and then resets everything', async () => {
    await play('a');
    const other = await play();
    await restoreNewest(other);
    await deleteAllData(other);
    expect(readCopies()).toEqual(['a']);
  });

  it('leaves two generations on a computer that is wiped every day', async () => {
    await play('1');
    for (const day of ['2', '3', '4']) {
      const services = await play();
      expect(await restoreNewest(services)).toEqual([]);
      await services.storage.update(TASKS, (tasks) => [...(tasks as string[]), day]);
      await flush(services);
    }
    expect(readCopies()).toEqual(['1,2,3', '1,2,3,4']);
  });

  it('is kept if its browser has changed it since it was restored', async () => {
    const first = await play('1');
    await restoreNewest(await play());
    const [second] = (await listDiskCopies()).copies;
    await first.storage.write(TASKS, ['1', 'later']);
    await flush(first);
    const { restoreDiskCopy } = await import('../../../src/app/game/disk-copy/restore-copy.ts');
    await restoreDiskCopy(await play(), second ?? expect.fail());
    expect(readCopies()).toEqual(['1', '1', '1,later']);
  });

  it('restores the other records if one is damaged', async () => {
    await play('a');
    writeFileSync(join(accountFolder(), readdirSync(accountFolder())[0] ?? '', 'practice.json'), '{"cut');
    const services = await play();
    expect(await restoreNewest(services)).toEqual([expect.stringContaining('practice')]);
    expect(await services.storage.read(TASKS)).toEqual(['a']);
  });

  it('is written again in full after its folder was deleted', async () => {
    const services = await play('a');
    rmSync(dataFolder(), { recursive: true });
    await services.storage.write('study:quiz-settings', {});
    await flush(services);
    expect(readCopies()).toEqual(['a']);
  });

  it('reports a failed write, and catches up afterward', async () => {
    writeFileSync(dataFolder(), 'A file is in the way.');
    const services = await play('a');
    expect(diskCopyFailureStore.get()).toMatchObject({ kind: 'disk' });
    rmSync(dataFolder());
    await flush(services);
    expect([diskCopyFailureStore.get(), readCopies()]).toEqual([null, ['a']]);
  });

  it('blocks a reset that could not delete it', async () => {
    const services = await play('a');
    await stopServer();
    await expect(deleteAllData(services)).rejects.toThrow('stopped');
    expect(await services.storage.read(TASKS)).toEqual(['a']);
    await startServer();
  });

  it('is not offered to another account that shares the folder', async () => {
    mkdirSync(dataFolder(), { mode: 0o750 });
    await play('a');
    const modes = [dataFolder(), join(dataFolder(), 'progress'), accountFolder()].map(
      (path) => statSync(path).mode,
    );
    if (process.platform !== 'win32')
      expect(modes.map((mode) => mode & 0o777)).toEqual([0o750, 0o750, 0o700]);
    await stopServer();
    vi.stubEnv('USERDOMAIN', 'OTHER-PC');
    await startServer();
    expect((await listDiskCopies()).copies).toEqual([]);
  });
});

describe('the server', () => {
  const OWN = { 'x-cluster-room': '1' };
  const send = (method: string, path: string, headers: Record<string, string>, body?: string) =>
    new Promise<number | undefined>((done, fail) => {
      const options = { host: '127.0.0.1', port, method, path, headers, agent: false };
      request(options, (response) => done(response.resume().statusCode))
        .on('error', fail)
        .end(body);
    });
  async function createRecord(): Promise<string> {
    await play('a');
    return `/disk-copies/${readdirSync(accountFolder())[0]}/${TASKS}`;
  }

  it.each<[string, () => Record<string, string>]>([
    ['a link or a form', () => ({})],
    [
      'a rebound host name',
      () => ({ ...OWN, host: `other.test:${port}`, origin: `http://other.test:${port}` }),
    ],
    ['another local origin', () => ({ ...OWN, origin: `http://127.0.0.1:${port + 1}` })],
    ['another site', () => ({ ...OWN, 'sec-fetch-site': 'same-site' })],
    ['a proxy', () => ({ ...OWN, 'x-forwarded-for': '192.0.2.1' })],
  ])('rejects a request from %s', async (_name, getHeaders) => {
    const record = await createRecord();
    expect(await send('GET', '/disk-copies', getHeaders())).toBe(403);
    for (const method of ['GET', 'DELETE', 'OPTIONS'])
      expect(await send(method, record, getHeaders())).toBe(403);
    expect(await send('PUT', record, getHeaders(), '[]')).toBe(403);
    expect([await send('GET', record, OWN), readCopies()]).toEqual([200, ['a']]);
  });

  it('keeps the record if a write is invalid or interrupted', async () => {
    const record = await createRecord();
    expect(await send('PUT', record, OWN, '["cut')).toBe(400);
    const headers = { ...OWN, 'content-length': '100' };
    const cut = request({ host: '127.0.0.1', port, method: 'PUT', path: record, headers }).on(
      'error',
      () => {},
    );
    const closed = new Promise((done) =>
      server.once('request', (received) => {
        received.once('close', done);
        cut.destroy();
      }),
    );
    cut.write('[]');
    await closed;
    expect([await send('GET', record, OWN), readCopies()]).toEqual([200, ['a']]);
  });

  it('accepts only the names of copies and records', async () => {
    const record = await createRecord();
    for (const path of [
      '/disk-copies',
      '/disk-copies/',
      '/disk-copies/..',
      record.replace(TASKS, '..'),
      record.replace(TASKS, ''),
    ])
      expect(await send('DELETE', path, OWN), path).toBe(404);
    expect(readCopies()).toEqual(['a']);
  });

  it('does not accept a data folder that it would serve as files', async () => {
    vi.stubEnv('CLUSTER_ROOM_DATA', join(DIST_FOLDER, 'data'));
    const output = { line: vi.fn(), error: vi.fn() };
    expect(await runClusterRoomCli(['--port', `${port}`, '--no-open'], output)).toBe(2);
    expect(output.error.mock.calls.join()).toContain('Set --data to a folder outside');
  });
});
