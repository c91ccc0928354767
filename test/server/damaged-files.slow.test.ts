import { spawn } from 'node:child_process';
import { existsSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { compiledProgram } from '../support/class/compiled-program.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { StorageFixture, spawnClassCommand } from '../support/class/storage-fixture.ts';
import { findFreePort } from '../support/free-port.ts';

const PAGE_BYTES = 4096;

/** Returns a data folder whose server has been stopped, and the PIN of its class. */
async function createUsedFolder() {
  const storage = new StorageFixture();
  const { instructor, stop } = await storage.serve();
  const { pin } = await instructor.createClass();
  await stop();
  return { storage, pin };
}

describe.skipIf(process.platform === 'win32')('a damaged SQLite file', () => {
  it.each([
    ['empty', (file: string) => truncateSync(file)],
    ['missing', (file: string) => rmSync(file)],
    [
      'corrupt',
      (file: string) => writeFileSync(file, readFileSync(file).fill(7, 3 * PAGE_BYTES, 9 * PAGE_BYTES)),
    ],
    ['corrupt', (file: string) => writeFileSync(file, readFileSync(file).fill(7, 0, 100))],
  ])('that is %s is reported, set aside and restored', async (state, damage) => {
    const { storage, pin } = await createUsedFolder();
    damage(storage.file);
    const damaged = existsSync(storage.file) ? [readFileSync(storage.file)] : [];
    const snapshots = storage.listSnapshots();
    const message = await storage.tryToServe();
    expect(message).toMatch(new RegExp(`^1 The database is damaged\\. The file .* is ${state}\\.`));
    expect(message.split('run: ')[1]).toBe(`npx cluster-room class restore --data "${storage.folder}"`);
    expect(await storage.run('restore')).toMatch(/^0 The snapshot of .* was restored/);
    expect(storage.listSnapshots(/daily/)).toEqual(snapshots);
    const aside = storage
      .listSnapshots(/replaced/)
      .map((path) => join(path, 'classes.db'))
      .filter(existsSync);
    expect(aside.map((file, index) => damaged[index]?.equals(readFileSync(file)))).toEqual(
      damaged.map(() => true),
    );
    expect(await (await storage.serve()).listPins()).toEqual([pin]);
  });

  it('of zero bytes is not a new installation, even without snapshots', async () => {
    const storage = new StorageFixture();
    writeFileSync(storage.file, '');
    expect(await storage.tryToServe()).toMatch(
      /^1 .* is empty\. There is no snapshot .* restore FILE --data/,
    );
  });

  it('is noticed by a running server, which then keeps its snapshots', async () => {
    const { storage } = await createUsedFolder();
    const before = storage.listSnapshots();
    const { health, stop } = await storage.serve();
    await vi.waitUntil(() => !storage.listSnapshots().includes(before[0] ?? ''), { timeout: 30_000 });
    const snapshots = storage.listSnapshots();
    truncateSync(storage.file);
    expect(await health()).toBe('503 {"status":"damaged"}');
    await stop();
    expect(storage.listSnapshots()).toEqual(snapshots);
  });

  it('is restored through Teach.cmd, which appends its own data folder', async () => {
    const { storage, pin } = await createUsedFolder();
    const teach = async (...args: readonly string[]) =>
      (await spawnClassCommand([...args, ...storage.args], { CLUSTER_ROOM_LAUNCHER: 'Teach.cmd' })).output;
    const other = new StorageFixture();
    const backup = join(other.folder, 'monday.backup');
    expect(await teach('backup', backup)).toMatch(/^0 /);
    expect(await teach('restore', backup, ...other.args)).toMatch(/^0 The backup was restored/);
    other.password = storage.password;
    expect(await (await other.serve()).listPins()).toEqual([pin]);
    for (const args of [[], [backup]]) {
      truncateSync(storage.file);
      const listening = ['--host', '127.0.0.1', '--port', String(await findFreePort()), '--no-open'];
      expect(await teach(...listening)).toMatch(/^1 .*run: \.\\Teach\.cmd restore$/);
      expect(await teach('restore', ...args)).toMatch(/^0 .* was restored.*sessions: 1\./);
    }
  });
});

it.runIf(process.platform === 'linux')(
  'a paused terminal blocks neither requests nor the health check',
  async () => {
    const [{ folder }, port] = [new StorageFixture(), await findFreePort()];
    const command = `echo pid $$; exec "${process.execPath}" "${await compiledProgram()}" class --host 127.0.0.1 --port ${port} --no-open --data "${folder}"`;
    // `script` runs the server in a terminal, which Ctrl+S pauses and Ctrl+Q resumes.
    const terminal = spawn('script', ['--quiet', '--flush', '--command', command, '/dev/null']);
    let output = '';
    terminal.stdout.on('data', (chunk) => {
      output += String(chunk);
    });
    const waitForOutput = (text: string) => vi.waitUntil(() => output.includes(text), { timeout: 60_000 });
    await waitForOutput('Ctrl+C');
    onTestFinished(() => void process.kill(Number(/pid (\d+)/.exec(output)?.[1]), 'SIGKILL'));
    const [url, password = ''] = [`http://127.0.0.1:${port}`, /password (\w+)/.exec(output)?.[1]];
    const instructor = new InstructorClient(url);
    terminal.stdin.write('\x13');
    await instructor.signIn(password);
    const changing = instructor.request('POST', 'trainer/password', {
      password,
      newPassword: 'a new password',
    });
    let isChanged = false;
    void changing.then(() => {
      isChanged = true;
    });
    await vi.waitUntil(() => isChanged, { timeout: 20_000 });
    expect((await fetch(`${url}/class/health`)).status).toBe(200);
    expect(output).not.toContain('"level"');
    terminal.stdin.write('\x11');
    await waitForOutput('"level":"warn"');
  },
);
