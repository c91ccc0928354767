import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';

/** A process's exit code and combined output. */
export interface ProcessResult {
  readonly code: number;
  readonly text: string;
}

/** An installation of the package in an empty folder, separate from the source tree. */
export class InstalledPackage {
  readonly folder = mkdtempSync(join(tmpdir(), 'cluster-room-'));
  readonly #started: ChildProcess[] = [];
  readonly #opened = join(this.folder, 'opened');

  /** Installs the package from a file or URL. */
  async install(from: string): Promise<ProcessResult> {
    writeFileSync(join(this.folder, 'package.json'), '{}');
    this.#installBrowserStub();
    return this.run('npm', 'install', '--no-audit', '--no-fund', from);
  }

  /** Runs a program and waits for it to exit. */
  run(program: string, ...args: readonly string[]): Promise<ProcessResult> {
    return new Promise((done) => {
      execFile(program, args, this.#options(), (error, stdout, stderr) =>
        done({ code: error === null ? 0 : Number(error.code), text: `${stdout}${stderr}` }),
      );
    });
  }

  /** Starts the installed `cluster-room` command and returns the URL that it prints. */
  serve(...args: readonly string[]): Promise<string> {
    const program = spawn('node', [join('node_modules', '.bin', 'cluster-room'), ...args], this.#options());
    this.#started.push(program);
    return new Promise((done, failed) => {
      let text = '';
      program.stdout.on('data', (chunk) => {
        text += chunk;
        const [address] = /http:\S+/.exec(text) ?? [];
        if (address !== undefined) done(address);
      });
      program.once('exit', () => failed(new Error(`The server exited: ${text}`)));
    });
  }

  /** Returns the last URL passed to the browser stub. */
  lastOpenedUrl(): string {
    return readFileSync(this.#opened, 'utf8').trim();
  }

  /** Stops the started processes and deletes the folder. */
  async remove(): Promise<void> {
    // A class server writes a snapshot while it shuts down.
    await Promise.all(this.#started.map((program) => program.kill() && once(program, 'exit')));
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** Replaces the system's browser launcher with a stub that records the URL. */
  #installBrowserStub(): void {
    mkdirSync(join(this.folder, 'bin'));
    for (const name of ['xdg-open', 'open']) {
      const path = join(this.folder, 'bin', name);
      writeFileSync(path, `#!/bin/sh\necho "$1" > '${this.#opened}'\n`);
      chmodSync(path, 0o755);
    }
  }

  #options() {
    // This project's npm environment variables must not affect the installed package.
    const env = Object.fromEntries(
      Object.entries(process.env).filter(([name]) => !/^npm_|^INIT_CWD$|^NODE_ENV$/.test(name)),
    );
    const path = `${join(this.folder, 'bin')}${delimiter}${process.env['PATH']}`;
    return {
      cwd: this.folder,
      env: { ...env, PATH: path, CLUSTER_ROOM_DATA: join(this.folder, 'data') },
      maxBuffer: 1 << 26,
    };
  }
}
