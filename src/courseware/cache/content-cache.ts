import { join } from 'node:path';
import { ok, type Result } from '#kernel';
import { productRoot } from '../product-root.ts';
import { readCacheFile, writeCacheFile } from './cache-file.ts';
import { codeHash } from './code-hash.ts';
import { hashFiles } from './hash-files.ts';

export interface CacheEntry<T> {
  /** Returns undefined unless the value is intact and was compiled by this code from the present inputs. */
  read(): T | undefined;
  /** Stores a value, which must survive a JSON round trip, and returns it. */
  write(value: T): T;
}

/**
 * Opens an entry in the cache that the build, the class server, the command line and the tests share. `inputs`
 * lists every file and folder that the value is compiled from, relative to `root`.
 */
export function openCacheEntry<T>(
  name: string,
  inputs: readonly string[],
  root = productRoot,
): CacheEntry<T> {
  const path = join(root, '.cache/content', name);
  const computeKey = () => codeHash + hashFiles(root, inputs);
  const key = computeKey();
  return {
    read: () => readCacheFile(path, key),
    write(value) {
      // If an input was edited during compilation, the value belongs to neither version.
      if (computeKey() === key) writeCacheFile(path, key, value);
      return value;
    },
  };
}

/** Returns a cached value, or compiles and caches it. Errors are never cached. */
export function compileOnce<T, E>(
  name: string,
  inputs: readonly string[],
  compile: () => Result<T, E>,
): Result<T, E> {
  const entry = openCacheEntry<T>(name, inputs);
  const cached = entry.read();
  if (cached !== undefined) return ok(cached);
  const compiled = compile();
  return compiled.ok ? ok(entry.write(compiled.value)) : compiled;
}
