import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { type Plugin, transformWithOxc } from 'vite';
import { isClutter } from '../../src/courseware/clutter.ts';
import { BUILD_PARTS_FILE } from '../../src/lms/build-parts.ts';

/** The file name that the application registers as its service worker. */
const WORKER = 'offline-worker.js';
const WORKER_SOURCE = join(import.meta.dirname, 'offline-worker.ts');
/**
 * Skips WOFF fallback fonts, editor schemas and documentation. `index.html` is cached under the folder URL.
 */
const EXCLUDED_FILES = /\.(?:woff|schema\.json|md)$|^index\.html$/;

/** Generates the service worker, including the list of files to cache. */
export function offlinePlugin(): Plugin {
  return {
    name: 'offline',
    apply: 'build',
    writeBundle: {
      order: 'post',
      async handler({ dir }) {
        if (dir === undefined) return;
        const hash = createHash('sha256');
        const names = readdirSync(dir, { recursive: true, withFileTypes: true })
          .filter((entry) => entry.isFile())
          .map((entry) =>
            join(entry.parentPath, entry.name)
              .slice(dir.length + 1)
              .split(sep)
              .join('/'),
          )
          .filter((name) => name !== WORKER && name !== BUILD_PARTS_FILE)
          // Vite copies all of `public`. If a web server withheld a hidden file, caching would fail.
          .filter((name) => !name.split('/').some(isClutter))
          .sort();
        for (const name of names) hash.update(name).update(readFileSync(join(dir, name)));
        const build = hash.digest('hex').slice(0, 16);
        // The page is requested by its folder URL, which corresponds to the empty relative path.
        const files = ['', ...names.filter((name) => !EXCLUDED_FILES.test(name))];
        const { code } = await transformWithOxc(readFileSync(WORKER_SOURCE, 'utf8'), WORKER_SOURCE);
        // The worker is a classic script, which cannot contain an export.
        const script = code.replace(/^export /m, '');
        const call = `runServiceWorker(${JSON.stringify(build)}, ${JSON.stringify(files)});`;
        writeFileSync(join(dir, WORKER), `${script}${call}\n`);
      },
    },
  };
}
