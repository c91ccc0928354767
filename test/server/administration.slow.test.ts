import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { gunzipSync, gzipSync } from 'node:zlib';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import type { LogEntry } from '#classroom';
import { openSqlite } from '#server';
import { createClassCliCommand } from '../../src/cli/class-command.ts';
import { offerPasswordReset, RESET_PROMPT } from '../../src/cli/password-prompt.ts';
import { runCliCommand } from '../../src/cli/run-command.ts';
import { migrate } from '../../src/server/store/migrate.ts';
import { isDataTable } from '../../src/server/store/tables.ts';
import { latestVersion, readFixture } from '../released/fixtures.ts';
import { Candidate } from '../support/class/candidate.ts';
import { pollUntil } from '../support/class/crash-test.ts';
import { DeskClient } from '../support/class/desk-client.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { ServerProcess } from '../support/class/server-process.ts';
import { hasPostgres, TemporaryPostgres } from '../support/class/temporary-postgres.ts';
import { outcomeOf } from '../support/class/test-server.ts';
import { findFreePort } from '../support/free-port.ts';

const root = mkdtempSync(join(tmpdir(), 'cluster-room-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

function newFolder(files: Readonly<Record<string, string | Buffer>> = {}): string {
  const folder = mkdtempSync(join(root, 'data-'));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return folder;
}

/** Runs `cluster-room class`, and returns its exit code followed by its output. */
async function run(...args: readonly string[]): Promise<string> {
  const lines: string[] = [];
  const print = (line: string) => lines.push(line);
  return `${await runCliCommand(createClassCliCommand, args, { line: print, error: print })} ${lines.join('\n')}`;
}

const tryToServe = async (...args: readonly string[]) =>
  run('--host', '127.0.0.1', '--port', String(await findFreePort()), '--no-open', ...args);

async function serve(storage: readonly string[], port?: number) {
  const server = new ServerProcess(port ?? (await findFreePort()), storage);
  onTestFinished(async () => void (await server.kill()));
  await server.start();
  const instructor = new InstructorClient(server.url);
  if (server.password !== '') await instructor.signIn(server.password);
  return { server, trainer: instructor };
}

async function newStorage(kind: string): Promise<[string, string, ...string[]]> {
  if (kind === 'SQLite') return ['--data', newFolder()];
  const postgres = new TemporaryPostgres(await findFreePort());
  onTestFinished(() => postgres.close());
  return ['--data', newFolder(), '--postgres', postgres.address];
}

it.skipIf(process.platform === 'win32').each(['SIGTERM', 'SIGINT'] as const)(
  'after %s, a copy of classes.db is complete',
  async (signal) => {
    const folder = newFolder();
    await openSqlite(join(folder, 'classes.db')).close();
    const { server, trainer: instructor } = await serve(['--data', folder]);
    const { pin } = await instructor.createClass();
    const modes = readdirSync(folder).map((name) => statSync(join(folder, name)).mode & 0o077);
    expect(new Set(modes)).toEqual(new Set([0]));
    expect(await server.kill(signal)).toBe(0);
    const copy = join(newFolder(), 'copy.db');
    copyFileSync(join(folder, 'classes.db'), copy);
    expect(await openSqlite(copy).all('select pin from classes')).toEqual([{ pin }]);
  },
);

it('typing reset in the window of a server replaces the password', async () => {
  const data = newFolder();
  const { trainer: instructor } = await serve(['--data', data]);
  const lines: string[] = [];
  const print = (line: string) => lines.push(line);
  await offerPasswordReset(Readable.from('help\r\n Reset \r\n'), { data }, { line: print, error: print });
  expect(lines).toEqual([RESET_PROMPT, expect.stringContaining('New instructor password')]);
  expect(await outcomeOf(instructor.signIn(/password: (\w+)/.exec(lines.join())?.[1] ?? ''))).toBe('ok');
});

it('a running server locks its data folder against other servers but allows a password reset', async () => {
  const storage = await newStorage('SQLite');
  const { server, trainer: instructor } = await serve(storage);
  expect(await tryToServe(...storage)).toMatch(/^1 Another class server is using .*$/);
  const [, password = ''] =
    /^0 New instructor password: (\w+)/.exec(await run('reset-password', ...storage)) ?? [];
  expect(await outcomeOf(instructor.request('GET', 'trainer/classes'))).toBe('403 notTrainer');
  expect(await outcomeOf(instructor.signIn(server.password))).toBe('403 wrongPassword');
  expect(await outcomeOf(instructor.signIn(password))).toBe('ok');
});

it.each([
  [[], true],
  [['loopback'], false],
])('--trust-proxy %j warns at startup: %s', async (proxies, hasWarning) => {
  const { server } = await serve(['--data', newFolder(), '--trust-proxy', ...proxies]);
  expect(server.log.includes('"--trust-proxy 10.0.0.5"')).toBe(hasWarning);
});

it('reports storage problems in one line', async () => {
  const truncated = readFixture('10/classes.db').subarray(0, 200_000);
  for (const content of ['not a database, but long enough to look like one', truncated])
    expect(await tryToServe('--data', newFolder({ 'classes.db': content }))).toMatch(
      /^1 The database is damaged\. The file .* is corrupt.*$/,
    );
  expect(await tryToServe('--data', join(newFolder({ file: '' }), 'file'))).toMatch(
    /^1 The data folder .* cannot be used.*$/,
  );
  const unreachable = await tryToServe(
    '--data',
    newFolder(),
    '--postgres',
    `postgres://user:hunter2@127.0.0.1:${await findFreePort()}/db`,
  );
  expect(unreachable).toMatch(/^1 PostgreSQL is unavailable.*$/);
  expect(unreachable).not.toContain('hunter2');
  expect(await run('backup', join(root, 'none'), '--data', newFolder())).toMatch(
    /^1 There is no class database.*$/,
  );
});

describe.runIf(hasPostgres()).each([
  ['SQLite', 'PostgreSQL'],
  ['PostgreSQL', 'SQLite'],
])('a backup taken from %s during a class', (from, to) => {
  it(`restores completely into ${to}, and the class continues`, async () => {
    const [source, target, port] = [await newStorage(from), await newStorage(to), await findFreePort()];
    mkdirSync(join(source[1], 'levels/mine'), { recursive: true });
    writeFileSync(join(source[1], 'levels/mine/notes.txt'), 'Grüße');
    const { server, trainer: instructor } = await serve(source, port);
    const candidate = await Candidate.start(server.url, (await instructor.createExamSession()).pin, 'Carla');
    await candidate.act(0, { act: 'finish' });
    const [result, key] = [await candidate.result(), await instructor.request('GET', 'key')];
    const { id, pin } = await instructor.createClass();
    const clients = await Promise.all(
      ['A', 'B', 'C'].map((name) => DeskClient.join(instructor, server.url, pin, name)),
    );
    onTestFinished(() => void clients.map((client) => client.close()));
    const logOf = async ({ seat }: DeskClient) =>
      (await instructor.request<{ entries: LogEntry[] }>('GET', `trainer/seats/${seat.id}/log`)).entries;
    const working = setInterval(() => clients.map((client) => client.simulateActivity(1000)), 30);
    onTestFinished(() => clearInterval(working));
    await pollUntil(
      async () => (await Promise.all(clients.map(logOf))).every((log) => log.length > 5),
      'log entries from every trainee',
    );
    const file = join(newFolder(), 'class.backup');
    expect(await run('backup', file, ...source)).toMatch(/^0 /);
    // The first trainee leaves, so only the backup has their work.
    const departed = clients.shift() ?? expect.fail();
    departed.close();
    await instructor.sendCommand(id, { id: 'after-backup', to: 'all', at: null, say: 'Hello' });
    await pollUntil(() => clients.every(({ desk }) => desk.getSavedState().have === 1), 'the message');
    clearInterval(working);
    await server.kill();

    expect(await run('restore', file, ...target)).toMatch(/^0 .*classes and exam sessions: 2/);
    await serve(target, port);
    await instructor.signIn(server.password);
    expect([await candidate.result(), await instructor.request('GET', 'key')]).toEqual([result, key]);
    expect(readFileSync(join(target[1], 'levels/mine/notes.txt'), 'utf8')).toBe('Grüße');
    expect((await logOf(departed)).slice(0, 6)).toEqual(departed.desk.session.log().slice(0, 6));
    await instructor.sendCommand(id, { id: 'after-restore', to: 'all', at: null, pace: 'paused' });
    await pollUntil(() => clients.every(({ desk }) => desk.classTime().pace === 'paused'), 'the pause');
    for (const client of clients)
      await expect.poll(() => logOf(client), { timeout: 30_000 }).toEqual(client.desk.session.log());
    expect((await instructor.desks(id)).map(({ doubt }) => doubt)).toEqual([null, null, null]);
  });
});

it('backs up an unversioned database, rejects bad backups, and never overwrites', async () => {
  const [source, target] = [newFolder({ 'classes.db': readFixture('10/classes.db') }), newFolder()];
  for (const folder of ['mine', '__MACOSX']) mkdirSync(join(source, 'levels', folder), { recursive: true });
  for (const name of ['mine/level.yaml', 'mine/level.yaml.bak', '.DS_Store', '__MACOSX/level.yaml'])
    writeFileSync(join(source, 'levels', name), '');
  const file = join(newFolder(), 'class.backup');
  expect(await run('backup', file, '--data', source)).toMatch(/^0 /);
  expect(String(gunzipSync(readFileSync(file)))).toMatch(/^\{"createdWith":"[\d.]+\+\w+",/);
  expect(await run('backup', file, '--data', source)).toMatch(/^1 .*already exists/);
  const inMissingFolder = join(root, 'missing', 'class.backup');
  expect(await run('backup', inMissingFolder, '--data', source)).toMatch(
    /^1 .*class\.backup cannot be written/,
  );
  const header = (schema: string) => JSON.stringify({ format: 'cluster-room-backup', version: 1, schema });
  const restoreFrom = (content: string | Buffer) =>
    run('restore', join(newFolder({ content }), 'content'), '--data', target);
  const escaping = gzipSync(`${header('001-baseline')}\n{"path":"levels/../../x","base64":""}`);
  for (const content of ['', 'text', readFileSync(file).subarray(0, -100), escaping])
    expect(await restoreFrom(content)).toMatch(/^1 .*is damaged or is not a backup/);
  expect(await restoreFrom(gzipSync(header('999-future')))).toMatch(/^1 .*newer release/);
  expect(await run('restore', join(root, 'missing'), '--data', target)).toMatch(/^1 .*cannot be read/);
  expect(await run('restore', file, '--data', target)).toMatch(/^0 /);
  expect(await run('restore', file, '--data', target)).toMatch(/^1 .*not empty/);
  expect(readdirSync(join(target, 'levels'), { recursive: true })).toEqual([
    'mine',
    join('mine', 'level.yaml'),
  ]);
  // A restore also migrates the data.
  await migrate(openSqlite(join(source, 'classes.db')));
  const rows = (folder: string, table: string) =>
    openSqlite(join(folder, 'classes.db')).all(`select * from ${table}`);
  for (const table of ['seats', 'pieces', 'orders', 'levels', 'exam_acts', 'exam_results'])
    expect(await rows(target, table)).toEqual(await rows(source, table));
  // That release stored the password in clear text.
  const hash = { name: 'passwordHash', value: expect.any(String) };
  expect(await rows(target, 'facts')).toEqual(
    (await rows(source, 'facts')).map((fact) => (fact['name'] === 'password' ? hash : fact)),
  );
});

it("restores the custom content and every data table of the latest release's database from a new backup", async () => {
  const content = {
    'levels/mine/level.yaml': 'A level',
    'items/storage/mine.yaml': 'A question',
    'exams/mine.yaml': 'An exam',
    'lti.json': 'The LTI settings',
  };
  const unrelated = { 'notes.txt': '', 'items-old/mine.yaml': '' };
  const [source, target] = [
    newFolder({ 'classes.db': readFixture(`${latestVersion}/classes.db`), ...content, ...unrelated }),
    newFolder(),
  ];
  const file = join(newFolder(), 'class.backup');
  expect(await run('backup', file, '--data', source)).toMatch(/^0 /);
  expect(await run('restore', file, '--data', target)).toMatch(/^0 /);
  const restoredFiles = Object.keys({ ...content, ...unrelated })
    .filter((name) => existsSync(join(target, name)))
    .map((name) => [name, readFileSync(join(target, name), 'utf8')]);
  expect(Object.fromEntries(restoredFiles)).toEqual(content);
  const [original, restored] = [
    openSqlite(join(source, 'classes.db')),
    openSqlite(join(target, 'classes.db')),
  ];
  onTestFinished(async () => void (await Promise.all([original.close(), restored.close()])));
  const tables = (await original.tables()).filter(isDataTable);
  expect(tables).toEqual(expect.arrayContaining(['seats', 'teams', 'votes']));
  // A restore skips the command numbers that browsers may have received since the backup.
  await original.all('update classes set orders = orders + 100000');
  // A restore also migrates the data.
  await migrate(original);
  for (const query of tables.map((table) => `select * from ${table} order by 1, 2`))
    expect(await restored.all(query), query).toEqual(await original.all(query));
});
