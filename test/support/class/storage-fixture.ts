import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { constants, gunzipSync } from 'node:zlib';
import { onTestFinished } from 'vitest';
import { DAY_MS } from '#kernel';
import { type Database, openPostgres, openSqlite } from '#server';
import { findFreePort } from '../free-port.ts';
import { compiledProgram } from './compiled-program.ts';
import { InstructorClient } from './instructor-client.ts';
import { ServerProcess } from './server-process.ts';

/** Runs `cluster-room class` in its own process. `output` resolves to the exit code followed by the output. */
export async function spawnClassCommand(args: readonly string[], env: NodeJS.ProcessEnv = {}) {
  const child = spawn(process.execPath, [await compiledProgram(), 'class', ...args], {
    env: { ...process.env, ...env },
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  let text = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk) => {
      text += String(chunk);
      // A server that should not have started would never exit.
      if (text.includes('Ctrl+C')) child.kill('SIGKILL');
    });
  return { child, output: once(child, 'close').then(([code]) => `${code} ${text.trim()}`) };
}

/** A data folder, and optionally a PostgreSQL database, on which real server processes run. */
export class StorageFixture {
  readonly folder = mkdtempSync(join(tmpdir(), 'cluster-room-storage-'));
  readonly file = join(this.folder, 'classes.db');
  readonly args: readonly string[];
  password = '';
  private readonly postgres: string | undefined;

  constructor(postgres?: string) {
    this.postgres = postgres;
    this.args = ['--data', this.folder, ...(postgres === undefined ? [] : ['--postgres', postgres])];
    onTestFinished(() => rmSync(this.folder, { recursive: true, force: true, maxRetries: 10 }));
  }

  /** Starts a server whose clock is `days` ahead, and signs in. */
  async serve({ days = 0, args = [] as readonly string[] } = {}) {
    const setClock = `const { now } = Date; Date.now = () => now() + ${days * DAY_MS};`;
    const program = ['--import', `data:text/javascript,${setClock}`, await compiledProgram()];
    const server = new ServerProcess(await findFreePort(), [...this.args, ...args], program);
    onTestFinished(async () => void (await server.kill()));
    await server.start();
    this.password ||= server.password;
    const instructor = new InstructorClient(server.url);
    await instructor.signIn(this.password);
    const health = async () => {
      const response = await fetch(`${server.url}/class/health`);
      return `${response.status} ${await response.text()}`;
    };
    const listPins = async () =>
      (await instructor.request<{ classes: { pin: string }[] }>('GET', 'trainer/classes')).classes
        .map(({ pin }) => pin)
        .sort();
    return { server, instructor, health, listPins, stop: () => server.kill('SIGTERM') };
  }

  async run(...args: readonly string[]): Promise<string> {
    return (await spawnClassCommand([...args, ...this.args])).output;
  }

  async tryToServe(): Promise<string> {
    return this.run('--host', '127.0.0.1', '--port', String(await findFreePort()), '--no-open');
  }

  /** Uses the database directly. A SQLite connection stays open afterward, so this does not suit a file's damage. */
  async use<T>(work: (database: Database) => Promise<T>): Promise<T> {
    const database = this.postgres === undefined ? openSqlite(this.file) : await openPostgres(this.postgres);
    return work(database).finally(() => database.close());
  }

  /** Lists the entries of the snapshot folder, oldest first. */
  listSnapshots(pattern = /^\d+-(?!.*partial)/): string[] {
    return readdirSync(this.folder)
      .filter((name) => name.startsWith('snapshots'))
      .flatMap((name) => readdirSync(join(this.folder, name)).map((entry) => [name, entry] as const))
      .filter(([, entry]) => pattern.test(entry))
      .map(([name, entry]) => join(this.folder, name, entry))
      .sort();
  }

  /** Lists the files that contain a text, even compressed. A string matches in any letter case. */
  findFilesWith(text: string | RegExp): string[] {
    const pattern = typeof text === 'string' ? new RegExp(text, 'i') : text;
    return readdirSync(this.folder, { recursive: true, encoding: 'utf8' }).filter((name) => {
      const path = join(this.folder, name);
      if (!existsSync(path) || !statSync(path).isFile()) return false;
      const bytes = readFileSync(path);
      const isGzip = bytes[0] === 0x1f && bytes[1] === 0x8b;
      const content = isGzip ? gunzipSync(bytes, { finishFlush: constants.Z_SYNC_FLUSH }) : bytes;
      return pattern.test(String(content));
    });
  }
}
