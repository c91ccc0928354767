import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vite';

/** Vite wraps each `import()` of a build with this module's `__vitePreload(load, files, importer)`. */
const HELPER = '\0vite/preload-helper.js';
const RETRY_HELPER = fileURLToPath(new URL('../../src/app/lazy-import.ts', import.meta.url));

/** Routes every `import()` in the build through `src/app/lazy-import.ts`, which retries failed downloads. */
export function lazyImportsPlugin(): Plugin {
  const styles = new Set<string>();
  return {
    name: 'lazy-imports',
    apply: 'build',
    enforce: 'pre',
    config: () => ({
      build: {
        modulePreload: {
          // Browsers without module preloading just fetch the same files slightly later.
          polyfill: false,
          // Vite lists no files for a module without dependencies, so add the module's own file.
          resolveDependencies: (file, files, { hostType }) =>
            hostType === 'html' || files.includes(file) || styles.has(file) ? files : [file, ...files],
        },
      },
    }),
    load: {
      filter: { id: new RegExp(`^${HELPER}$`) },
      handler: () => `export { importFetched as __vitePreload } from ${JSON.stringify(RETRY_HELPER)};`,
    },
    generateBundle(_options, bundle) {
      // Vite emits no script for a CSS-only chunk.
      for (const chunk of Object.values(bundle))
        if (chunk.type === 'chunk' && chunk.moduleIds.every((id) => id.endsWith('.css')))
          styles.add(chunk.fileName);
    },
  };
}
