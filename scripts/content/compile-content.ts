import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { build } from 'vite';
import { readCacheFile, writeCacheFile } from '../../src/courseware/cache/cache-file.ts';
import { hashCompilerSources } from '../../src/courseware/cache/code-hash.ts';
import { hashFiles } from '../../src/courseware/cache/hash-files.ts';
import { productRoot } from '../../src/courseware/product-root.ts';
import type { Modules } from './modules.ts';
import type { ContentPart } from './worker.ts';

const PARTS: readonly ContentPart[] = ['levels', 'questions'];
const FOLDER = join(productRoot, '.cache/compiler');

/** Bundles `worker.ts`, which is several times faster than loading the engine's source files one by one. */
async function bundleWorker(): Promise<string> {
  const codeHash = hashCompilerSources();
  const key = codeHash + hashFiles(productRoot, ['scripts/content']);
  const cached = readCacheFile<string>(join(FOLDER, 'bundle'), key);
  if (cached !== undefined) return cached;
  const result = await build({
    root: productRoot,
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    define: { BUNDLED_CODE_HASH: JSON.stringify(codeHash) },
    build: {
      ssr: 'scripts/content/worker.ts',
      write: false,
      rolldownOptions: { output: { codeSplitting: false } },
    },
  });
  if (!('output' in result)) throw new Error('The content compiler could not be bundled.');
  const [{ code }] = result.output;
  writeCacheFile(join(FOLDER, 'bundle'), key, code);
  return code;
}

/**
 * Compiles the built-in content in a thread for each part, or reads it from the cache. Rejects with the
 * file, line and remedy if any of it is invalid.
 */
export async function compileContent(onCompiled?: (part: ContentPart) => void): Promise<Modules> {
  const code = await bundleWorker();
  const parts = PARTS.map(async (part) => {
    const modules = await runWorker(code, part);
    onCompiled?.(part);
    return modules;
  });
  return Object.assign({}, ...(await Promise.all(parts)));
}

async function runWorker(code: string, part: ContentPart): Promise<Modules> {
  // Each worker has its own file, because other builds may be running.
  const file = join(FOLDER, `${randomUUID()}.js`);
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(file, code);
  try {
    // The parser allocates many short-lived objects. A larger young generation means fewer collections.
    const resourceLimits = { maxYoungGenerationSizeMb: 192 };
    const worker = new Worker(file, { workerData: part, execArgv: [], resourceLimits });
    const [modules] = await once(worker, 'message');
    return modules;
  } finally {
    rmSync(file);
  }
}
