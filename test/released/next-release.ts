import { execFile } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { simVersion } from '#domain';

const SOURCES = ['src', 'scripts', 'levels', 'learning-path', 'items', 'exams', 'public', 'test', 'docs'];
const SHARED_CACHE = resolve('.cache/next-release');

/**
 * A temporary copy of the product that simulates a future release. It has new rules, stricter medal limits,
 * edited levels and different answer keys.
 */
export class NextRelease {
  readonly folder = mkdtempSync(join(tmpdir(), 'cluster-room-next-'));
  /** Node arguments that run this release's `cluster-room`. */
  readonly program = ['--import', 'tsx', join(this.folder, 'src/cli/program.ts')];

  constructor() {
    const files = readdirSync('.', { withFileTypes: true }).filter(
      (entry) => entry.isFile() && entry.name !== '.git',
    );
    for (const name of [...SOURCES, ...files.map((file) => file.name)])
      cpSync(name, join(this.folder, name), { recursive: true });
    symlinkSync(resolve('node_modules'), join(this.folder, 'node_modules'), 'junction');
    // Every copy has the same sources, so the copies share their compiled content.
    mkdirSync(SHARED_CACHE, { recursive: true });
    mkdirSync(join(this.folder, '.cache'));
    symlinkSync(SHARED_CACHE, join(this.folder, '.cache/content'), 'junction');
    this.changeRules();
    // Remove all reference solutions, which does not affect level hashes. Then extend the time limit of
    // even-numbered levels so that their hashes change.
    this.edit('src/levels/compile-level.ts', (text) => text.replace(/^ {4}reference,/m, 'reference: [],'));
    for (const id of readdirSync('levels').filter((name) => /^\d[02468]/.test(name)))
      this.edit(`levels/${id}/level.yaml`, (text) =>
        text.replace(/^deadline: (\d+)/m, (_, n) => `deadline: ${Number(n) + 1}`),
      );
    // Shift every answer key to the next option.
    this.edit('src/courseware/questions/read-question-bank.ts', (text) =>
      text.replace(/export function (read\w+)\(/, `${ROTATE_KEYS}\nfunction readOriginalBank(`),
    );
  }

  /** Calls a function exported by a module of the copy. Arguments and the result are passed as JSON. */
  async call<T>(module: string, name: string, ...args: readonly unknown[]): Promise<T> {
    const script = join(mkdtempSync(join(this.folder, 'call-')), 'main.ts');
    writeFileSync(
      script,
      `import { ${name} as target } from '../${module}';
      console.log(JSON.stringify((await target(...${JSON.stringify(args)})) ?? null));`,
    );
    return JSON.parse(await this.node('production', '--import', 'tsx', script)) as T;
  }

  /** Runs one of the copy's test files and returns the output. */
  runTests(file: string): Promise<string> {
    return this.node('test', 'node_modules/vitest/vitest.mjs', 'run', file);
  }

  /** Builds the browser game into `dist` in the copy. */
  async buildGame(): Promise<void> {
    await this.node('production', 'node_modules/vite/bin/vite.js', 'build', '--logLevel', 'error');
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }

  private changeRules(): void {
    this.edit('src/domain/engine/engine.ts', (text) =>
      text.replace(/simVersion = \d+/, `simVersion = ${simVersion + 1}`),
    );
    this.edit('src/domain/engine/migrations.ts', (text) =>
      text.replace('migrations: { ', `migrations: { ${simVersion}: (world) => world, `),
    );
    // Shorten all cluster timers, such as the failure detection timeout.
    this.edit('src/domain/core/chart-runner.ts', (text) =>
      text.replace('  return value;', '  return Math.ceil(value * 0.9);'),
    );
    // Tighten the medal limits so that the reference solution no longer earns gold in a new run.
    this.edit('src/domain/run/medal.ts', (text) =>
      text
        .replace(/percent: { gold: \d+/, 'percent: { gold: -50')
        .replace(/graceUserMs: { gold: [\d_]+/, 'graceUserMs: { gold: -1'),
    );
  }

  private edit(path: string, change: (text: string) => string): void {
    const file = join(this.folder, path);
    const before = readFileSync(file, 'utf8');
    const after = change(before);
    if (after === before) throw new Error(`The patch no longer applies to ${path}`);
    writeFileSync(file, after);
  }

  private async node(mode: 'production' | 'test', ...args: readonly string[]): Promise<string> {
    const env = { ...process.env, NODE_ENV: mode };
    const { stdout } = await promisify(execFile)(process.execPath, args, {
      cwd: this.folder,
      env,
      maxBuffer: 1 << 28,
    });
    return stdout;
  }
}

/** A wrapper for the function that reads the question bank. `$1` is replaced with its name. */
const ROTATE_KEYS = `export function $1(...args) {
  const bank = readOriginalBank(...args);
  const rotate = (options) => options.map((option, index) => ({ ...option, isRight: options.at(index - 1).isRight }));
  return { ...bank, items: bank.items.map((item) => ({ ...item, options: rotate(item.options) })) };
}`;
