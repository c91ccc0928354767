import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';

const RECORDERS = ['center', 'saves', 'scorm', 'interfaces'];

/** The recorders, and the test utilities that describe their fixtures. */
const RECORDER_FILES = ['scripts/release/recorders', 'test/released/fixture-types.ts'];

const git = (...args: readonly string[]) => execFileSync('git', args, { maxBuffer: 1 << 30 });

/** Returns the eight digits that identify a release, or null if the name is not a commit or tag. */
export function resolveCommit(name: string): string | null {
  const { status, stdout } = spawnSync('git', ['rev-parse', '--verify', `${name}^{commit}`]);
  return status === 0 ? stdout.toString().slice(0, 8) : null;
}

/** Extracts a commit to a temporary folder that shares this checkout's `node_modules`, and calls `work`. */
export async function withCommit<T>(commit: string, work: (folder: string) => T | Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'cluster-room-release-'));
  try {
    execFileSync('tar', ['-x', '-C', folder], { input: git('archive', commit) });
    symlinkSync(resolve('node_modules'), join(folder, 'node_modules'));
    return await work(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Runs TypeScript source code in an extracted commit and returns its standard output. */
export function runInCheckout(folder: string, program: string): string {
  writeFileSync(join(folder, 'release-script.ts'), program);
  return execFileSync(resolve('node_modules/.bin/tsx'), ['release-script.ts'], {
    cwd: folder,
    encoding: 'utf8',
    maxBuffer: 1 << 30,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
}

/**
 * Runs the recorders in an extracted commit, and returns the folder with their files. They run as tests,
 * because they use the commit's test utilities and the virtual modules that Vitest provides.
 */
export function runRecorders(commit: string, folder: string): string {
  const output = join(folder, 'recorded');
  for (const file of RECORDER_FILES) cpSync(file, join(folder, file), { recursive: true });
  linkMovedFiles(commit, folder);
  for (const recorder of RECORDERS)
    writeFileSync(
      join(folder, `test/record-${recorder}.test.ts`),
      `import { it } from 'vitest';
      import { record } from '../scripts/release/recorders/${recorder}.ts';
      it('records', { timeout: 3_600_000 }, () => record(${JSON.stringify(output)}));`,
    );
  const args = ['node_modules/vitest/vitest.mjs', 'run', '--isolate', 'test/record-'];
  execFileSync(process.execPath, args, { cwd: folder, stdio: 'inherit' });
  return output;
}

/** Makes the source files that have moved since a commit available under the paths that the recorders import. */
function linkMovedFiles(commit: string, folder: string): void {
  const renames = git('diff', '--name-status', '--diff-filter=R', '-l0', commit, '--', 'src').toString();
  for (const [, from = '', to = ''] of renames.matchAll(/^R\d+\t(.+)\t(.+)$/gm)) {
    const link = join(folder, to);
    if (existsSync(link)) continue;
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync(join(folder, from), link);
  }
}
