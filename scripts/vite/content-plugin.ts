import { join, sep } from 'node:path';
import type { Plugin } from 'vite';
import { productRoot } from '../../src/courseware/product-root.ts';
import { compileContent } from '../content/compile-content.ts';
import type { Modules } from '../content/modules.ts';

const MODULE_ID = /^\0?virtual:/;

/** A change in one of these folders reloads the content in the development server. */
const CONTENT_FOLDERS = ['levels', 'learning-path', 'courses', 'items', 'exams', 'src/courseware/facts'].map(
  (path) => join(productRoot, path),
);

/** Provides the compiled levels and questions. They are declared in `virtual-modules.d.ts`. */
export function contentPlugin(compiling?: Promise<Modules>): Plugin {
  let modules = compiling;
  return {
    name: 'cluster-room-content',
    // The filters prevent the bundler from calling these hooks for thousands of unrelated modules.
    resolveId: { filter: { id: MODULE_ID }, handler: (id) => (id.startsWith('\0') ? id : `\0${id}`) },
    load: {
      filter: { id: MODULE_ID },
      async handler(id) {
        modules ??= compileContent();
        const code = (await modules)[id.slice(1)];
        return code === undefined ? null : { code, moduleSideEffects: false };
      },
    },
    configureServer({ watcher, moduleGraph, ws }) {
      watcher.add(CONTENT_FOLDERS).on('all', (_event, path) => {
        if (!CONTENT_FOLDERS.some((folder) => path.startsWith(folder + sep))) return;
        modules = undefined;
        for (const [id, module] of moduleGraph.idToModuleMap)
          if (MODULE_ID.test(id)) moduleGraph.invalidateModule(module);
        ws.send({ type: 'full-reload' });
      });
    },
  };
}
