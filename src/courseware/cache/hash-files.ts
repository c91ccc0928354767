import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { isClutter } from '../clutter.ts';

/** The limits keep a data folder with a stray video or a symbolic link loop cheap to hash. */
const MAX_DEPTH = 8;
const MAX_FILE_BYTES = 8_000_000;

/**
 * Hashes the names and contents of files and of everything in folders, apart from clutter. A path that is
 * missing or unreadable is hashed as such. The result does not depend on where `root` is.
 */
export function hashFiles(root: string, paths: readonly string[]): string {
  const hash = createHash('sha256');
  const add = (path: string, depth: number): void => {
    hash.update(`\0${path}\0`);
    try {
      const stats = statSync(join(root, path));
      if (stats.isDirectory()) {
        const names = depth < MAX_DEPTH ? readdirSync(join(root, path)).sort() : [];
        for (const name of names) if (!isClutter(name)) add(`${path}/${name}`, depth + 1);
      } else if (stats.isFile() && stats.size <= MAX_FILE_BYTES) hash.update(readFileSync(join(root, path)));
      else hash.update(`${stats.size} ${stats.mtimeMs}`);
    } catch (error) {
      hash.update(String((error as NodeJS.ErrnoException).code));
    }
  };
  for (const path of paths) add(path, 0);
  return hash.digest('hex');
}

/** Returns a function that calls `read` again only if one of the files has changed since the last call. */
export function rereadOnChange<T>(root: string, listPaths: () => readonly string[], read: () => T): () => T {
  let last: { readonly hash: string; readonly value: T } | undefined;
  return () => {
    const hash = hashFiles(root, listPaths());
    if (last?.hash !== hash) last = { hash, value: read() };
    return last.value;
  };
}
