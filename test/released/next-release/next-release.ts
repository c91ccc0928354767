import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { build } from 'vite';
import { readQuestionBank } from '../../../src/courseware/questions/read-question-bank.ts';
import type * as clients from '../resume-runs.ts';
import { nextReleasePlugin } from './plugin.ts';

/** The cache is copied because the changed engine must not write to this release's cache. */
const COPIED = ['.cache/content', 'courses', 'exams', 'items', 'learning-path', 'levels', 'package.json'];
const LINKED = ['node_modules', 'src'];

export type Clients = typeof clients;

/** An installation of a simulated future release in a temporary folder. `plugin.ts` lists its changes. */
export class NextRelease {
  readonly folder = mkdtempSync(join(tmpdir(), 'cluster-room-next-'));
  /** The path of this release's `cluster-room`. */
  readonly program = join(this.folder, 'program/cli/cluster-room.js');

  /** Bundles the program, together with the clients in `resume-runs.ts`. */
  async buildProgram(): Promise<void> {
    // Compile the questions into the cache once, instead of once for each copy.
    readQuestionBank();
    for (const name of COPIED) cpSync(name, join(this.folder, name), { recursive: true });
    for (const name of LINKED) symlinkSync(resolve(name), join(this.folder, name), 'junction');
    await build({
      configFile: 'scripts/vite/program.config.ts',
      logLevel: 'error',
      plugins: [nextReleasePlugin()],
      build: {
        outDir: join(this.folder, 'program'),
        license: false,
        rolldownOptions: { input: { clients: 'test/released/resume-runs.ts' } },
      },
    });
  }

  /** Builds the game that the program serves. It needs its own process because it depends on `NODE_ENV`. */
  async buildGame(): Promise<void> {
    const options = ['--config', join(import.meta.dirname, 'game.config.ts'), '--logLevel', 'error'];
    const outDir = join(this.folder, 'dist');
    await runNode(['node_modules/vite/bin/vite.js', 'build', ...options, '--outDir', outDir], 'production');
  }

  /** Calls a function of `resume-runs.ts` in this release. Arguments and the result are passed as JSON. */
  async call<Name extends keyof Clients>(
    name: Name,
    ...args: Parameters<Clients[Name]>
  ): Promise<Awaited<ReturnType<Clients[Name]>>> {
    const script = `import { ${name} as target } from '${pathToFileURL(this.folder)}/program/cli/clients.js';
      console.log(JSON.stringify((await target(...${JSON.stringify(args)})) ?? null));`;
    return JSON.parse(await runNode(['--input-type=module'], 'production', script));
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }
}

/** Runs the SCORM tests in the future release and returns their output. They need Vitest for their mocks. */
export const runScormTestsInNextRelease = (...options: readonly string[]): Promise<string> =>
  runNode(
    [
      'node_modules/vitest/vitest.mjs',
      'run',
      '--config',
      join(import.meta.dirname, 'scorm.config.ts'),
      ...options,
    ],
    'test',
  );

async function runNode(args: readonly string[], mode: 'production' | 'test', input = ''): Promise<string> {
  const env = { ...process.env, NODE_ENV: mode, NO_COLOR: '1' };
  const running = promisify(execFile)(process.execPath, args, { env, maxBuffer: 1 << 28 });
  running.child.stdin?.end(input);
  return (await running).stdout;
}
