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

export const CONTENT_PARTS: readonly ContentPart[] = ['questions', 'levels'];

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

async function runWorker(code: string, part: ContentPart): Promise<Modules> {
  // Each worker has its own file, because other builds may be running.
  const file = join(FOLDER, `${randomUUID()}.js`);
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(file, code);
  try {
    // The engine allocates many short-lived objects. A larger young generation means fewer collections.
    const resourceLimits = { maxYoungGenerationSizeMb: 192 };
    const [modules] = await once(
      new Worker(file, { workerData: part, execArgv: [], resourceLimits }),
      'message',
    );
    return modules;
  } finally {
    rmSync(file);
  }
}

/**
 * Returns a function that compiles a part of the content, or reads it from the cache. Each part runs in its own
 * thread, at most once. Create a new compiler after a file has changed.
 */
export function createContentCompiler(): (part: ContentPart) => Promise<Modules> {
  const parts = new Map<ContentPart, Promise<Modules>>();
  let bundle: Promise<string> | undefined;
  return (part) => {
    bundle ??= bundleWorker();
    const modules = parts.get(part) ?? bundle.then((code) => runWorker(code, part));
    parts.set(part, modules);
    return modules;
  };
}
