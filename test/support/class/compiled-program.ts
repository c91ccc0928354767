import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';
import { hashBuildInputs } from '../../../scripts/build-records.ts';

/** The program looks for `dist` and `levels` two folders above its own. */
const PARENT_FOLDER = 'test-results';
const PREFIX = 'program-';

let compiled: Promise<string> | undefined;

/** The path of `cluster-room`, which starts much faster than the sources. All workers share one build. */
export function compiledProgram(): Promise<string> {
  compiled ??= findOrCompile();
  return compiled;
}

async function findOrCompile(): Promise<string> {
  const name = PREFIX + hashBuildInputs();
  const folder = join(PARENT_FOLDER, name);
  if (!existsSync(folder)) {
    mkdirSync(PARENT_FOLDER, { recursive: true });
    for (const other of readdirSync(PARENT_FOLDER))
      if (other.startsWith(PREFIX) && !other.startsWith(name))
        rmSync(join(PARENT_FOLDER, other), { recursive: true, force: true });
    await compileTo(folder);
  }
  return join(folder, 'cluster-room.js');
}

/** The folder appears only when it is complete. If another worker finishes first, its build is kept. */
async function compileTo(folder: string): Promise<void> {
  const outDir = mkdtempSync(`${folder}-`);
  const output = { entryFileNames: '[name].js', chunkFileNames: '[name].js' };
  await build({
    configFile: 'scripts/vite/program.config.ts',
    logLevel: 'warn',
    build: { outDir, license: false, rolldownOptions: { output } },
  });
  try {
    renameSync(outDir, folder);
  } catch (error) {
    if (!existsSync(folder)) throw error;
    rmSync(outDir, { recursive: true });
  }
}
