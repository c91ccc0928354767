import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';

/** The program looks for `dist` and `levels` two folders above its own. */
const PARENT_FOLDER = 'test-results';

let compiled: Promise<string> | undefined;

/** The path of `cluster-room`, compiled once per worker because it starts much faster than the sources. */
export function compiledProgram(): Promise<string> {
  compiled ??= compile();
  return compiled;
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** Workers are stopped by a signal, so they cannot delete their own builds. */
function removeAbandonedBuilds(): void {
  for (const name of existsSync(PARENT_FOLDER) ? readdirSync(PARENT_FOLDER) : []) {
    const [, pid] = /^program-pid-(\d+)$/.exec(name) ?? [];
    if (pid !== undefined && !isRunning(Number(pid)))
      rmSync(join(PARENT_FOLDER, name), { recursive: true, force: true });
  }
}

async function compile(): Promise<string> {
  removeAbandonedBuilds();
  // Reused workers can share a Vitest pool ID, and one would then empty the folder that another is running.
  const outDir = `${PARENT_FOLDER}/program-pid-${process.pid}`;
  const output = { entryFileNames: '[name].js', chunkFileNames: '[name].js' };
  await build({
    configFile: 'scripts/vite/program.config.ts',
    logLevel: 'warn',
    build: { outDir, license: false, rolldownOptions: { output } },
  });
  return `${outDir}/cluster-room.js`;
}
