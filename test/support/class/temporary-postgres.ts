import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isAvailable, type Prerequisite } from '../prerequisite.ts';

/** Where Debian keeps the programs of PostgreSQL; others have them on the path. */
const DEBIAN = '/usr/lib/postgresql';

function programOf(name: string): string {
  const configured = process.env['POSTGRES_BIN'];
  if (configured) return join(configured, name);
  const versions = existsSync(DEBIAN) ? readdirSync(DEBIAN).sort() : [];
  const newest = versions.at(-1);
  return newest === undefined ? name : join(DEBIAN, newest, 'bin', name);
}

/** The server programs that tests need to start their own PostgreSQL instance. */
export const postgresPrerequisite: Prerequisite = {
  remedy:
    'PostgreSQL was not found. Install it (on Debian: apt install postgresql), ' +
    'or set POSTGRES_BIN to the folder that contains postgres, initdb and pg_ctl.',
  isInstalled: () => spawnSync(programOf('postgres'), ['--version']).status === 0,
};

/** Whether PostgreSQL tests can run. Throws in CI if they cannot. */
export const hasPostgres = (): boolean => isAvailable(postgresPrerequisite);

/** PostgreSQL refuses to run as root. */
function run(name: string, ...words: readonly string[]): void {
  const program = programOf(name);
  const isRoot = process.getuid?.() === 0;
  const [command = program, ...before] = isRoot ? ['runuser', '-u', 'postgres', '--', program] : [program];
  execFileSync(command, [...before, ...words], { stdio: ['ignore', 'ignore', 'inherit'], cwd: tmpdir() });
}

/** A PostgreSQL of its own for the time of a test, on this machine only. */
export class TemporaryPostgres {
  readonly address: string;
  private readonly folder = mkdtempSync(join(tmpdir(), 'cluster-room-postgres-'));

  constructor(port: number) {
    this.address = `postgres://postgres@127.0.0.1:${port}/postgres`;
    chmodSync(this.folder, 0o777);
    const data = join(this.folder, 'data');
    run('initdb', '-D', data, '-U', 'postgres', '--auth=trust', '--encoding=UTF8', '--locale=C');
    run(
      'pg_ctl',
      ...['-D', data, '-l', join(this.folder, 'log'), '-w', 'start'],
      ...['-o', `-p ${port} -h 127.0.0.1 -k ${this.folder}`],
    );
  }

  close(): void {
    run('pg_ctl', '-D', join(this.folder, 'data'), '-m', 'immediate', '-w', 'stop');
    rmSync(this.folder, { recursive: true, force: true });
  }
}
