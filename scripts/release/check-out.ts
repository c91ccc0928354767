import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

/** Extracts a commit to a temporary folder that shares this checkout's `node_modules`, and calls `work`. */
export async function withCommit<T>(commit: string, work: (folder: string) => T | Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'cluster-room-release-'));
  try {
    const archive = execFileSync('git', ['archive', commit], { maxBuffer: 1 << 30 });
    execFileSync('tar', ['-x', '-C', folder], { input: archive });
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
