import { execFile, execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { isAvailable, type Prerequisite } from '../prerequisite.ts';

/** Debian installs the PostgreSQL binaries here. On other systems, they are expected on the PATH. */
const DEBIAN_POSTGRES_DIR = '/usr/lib/postgresql';

function findBinary(name: string): string {
  const configured = process.env['POSTGRES_BIN'];
  if (configured) return join(configured, name);
  const versions = existsSync(DEBIAN_POSTGRES_DIR) ? readdirSync(DEBIAN_POSTGRES_DIR).sort() : [];
  const newest = versions.at(-1);
  return newest === undefined ? name : join(DEBIAN_POSTGRES_DIR, newest, 'bin', name);
}

/** The server programs that tests need to start their own PostgreSQL instance. */
export const postgresPrerequisite: Prerequisite = {
  remedy:
    'PostgreSQL was not found. Install it (on Debian: apt install postgresql), ' +
    'or set POSTGRES_BIN to the folder that contains postgres, initdb and pg_ctl.',
  isInstalled: () => spawnSync(findBinary('postgres'), ['--version']).status === 0,
};

/** Whether PostgreSQL tests can run. Throws in CI if they cannot. */
export const hasPostgres = (): boolean => isAvailable(postgresPrerequisite);

/** PostgreSQL refuses to run as root. */
function commandLine(name: string, args: readonly string[]): readonly [string, readonly string[]] {
  const program = findBinary(name);
  return process.getuid?.() === 0 ? ['runuser', ['-u', 'postgres', '--', program, ...args]] : [program, args];
}

function run(name: string, ...args: readonly string[]): void {
  execFileSync(...commandLine(name, args), { stdio: ['ignore', 'ignore', 'inherit'], cwd: tmpdir() });
}

/** A temporary PostgreSQL instance that accepts only local connections. */
export class TemporaryPostgres {
  readonly address: string;
  private readonly folder = mkdtempSync(join(tmpdir(), 'cluster-room-postgres-'));
  private readonly log = join(this.folder, 'log');

  constructor(port: number) {
    this.address = `postgres://postgres@127.0.0.1:${port}/postgres`;
    chmodSync(this.folder, 0o777);
    const data = join(this.folder, 'data');
    run('initdb', '-D', data, '-U', 'postgres', '--auth=trust', '--encoding=UTF8', '--locale=C', '--no-sync');
    const options = `-p ${port} -h 127.0.0.1 -k ${this.folder}`;
    try {
      run('pg_ctl', '-D', data, '-l', this.log, '-w', 'start', '-o', options);
    } catch (cause) {
      throw new Error(`PostgreSQL did not start:\n${readFileSync(this.log, 'utf8')}`, { cause });
    }
  }

  /** Resolves when the server accepts connections again. `immediate` simulates a crash. */
  async restart(mode: 'fast' | 'immediate'): Promise<void> {
    const args = ['-D', join(this.folder, 'data'), '-l', this.log, '-m', mode, '-w', 'restart'];
    await promisify(execFile)(...commandLine('pg_ctl', args), { cwd: tmpdir() });
  }

  close(): void {
    run('pg_ctl', '-D', join(this.folder, 'data'), '-m', 'immediate', '-w', 'stop');
    rmSync(this.folder, { recursive: true, force: true });
  }
}
