import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { unzipSync } from 'fflate';
import { vi } from 'vitest';

const WAIT = { timeout: 60_000, interval: 200 };

/** The Windows folder under Wine, at a path with a space and an umlaut. */
export class WindowsFolder {
  readonly root = mkdtempSync(join(tmpdir(), 'cluster-room-wine-'));
  /** The folder in which `extract` and `launch` work. */
  path = join(this.root, 'Kurs Räume', 'Cluster Room');
  readonly #env = {
    ...process.env,
    LC_ALL: 'C.UTF-8',
    WINEPREFIX: join(this.root, 'wine'),
    WINEDEBUG: '-all',
    // Wine would offer to download .NET and its browser engine.
    WINEDLLOVERRIDES: 'mscoree,mshtml=',
  };
  #launches = 0;

  /** Node.js does not start on Wine's default version of Windows. */
  async setUpWine(): Promise<void> {
    await promisify(execFile)('wine', ['winecfg', '-v', 'win10'], { env: this.#env });
  }

  extract(zip: Uint8Array): void {
    for (const [name, bytes] of Object.entries(unzipSync(zip))) {
      const file = join(dirname(this.path), name);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, bytes);
    }
  }

  /** Starts a launcher from another folder, and returns its output once that matches `ready`. */
  async launch(launcher: string, args: readonly string[], ready: RegExp): Promise<string> {
    // Under Wine, Node.js cannot write to a Linux pipe.
    const log = join(this.root, `${++this.#launches}.log`);
    writeFileSync(log, '');
    const toWindowsPath = (path: string) => `Z:${path.replaceAll('/', '\\')}`;
    const line = [
      'call',
      toWindowsPath(join(this.path, launcher)),
      ...args,
      `>${toWindowsPath(log)}`,
      '2>&1',
      '<NUL',
    ];
    spawn('wine', ['cmd', '/c', ...line], { cwd: this.root, env: this.#env, stdio: 'ignore' });
    return vi.waitFor(() => {
      const text = readFileSync(log, 'utf8');
      if (!ready.test(text)) throw new Error(`${launcher} has printed: ${text}`);
      return text;
    }, WAIT);
  }

  /** Ends every program in this Wine installation, as a power failure would. */
  async stop(): Promise<void> {
    for (const option of ['--kill', '--wait'])
      await once(spawn('wineserver', [option], { env: this.#env }), 'exit');
  }

  async remove(): Promise<void> {
    await this.stop();
    rmSync(this.root, { recursive: true, force: true });
  }
}
