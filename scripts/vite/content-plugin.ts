import { join, sep } from 'node:path';
import type { Plugin } from 'vite';
import { productRoot } from '../../src/courseware/product-root.ts';
import { createContentCompiler } from '../content/compile-content.ts';
import type { ContentPart } from '../content/worker.ts';

/** The part of the content that provides each `virtual:` module and its submodules. */
const PARTS: Readonly<Record<string, ContentPart>> = {
  levels: 'levels',
  'course-summaries': 'levels',
  'learning-path': 'levels',
  'level-files': 'levels',
  'performance-tasks': 'levels',
  items: 'questions',
  'retired-items': 'questions',
  rooms: 'questions',
  facts: 'questions',
};
const MODULE_ID = new RegExp(`^\\0?virtual:(${Object.keys(PARTS).join('|')})(?:/|$)`);

/** A change in one of these folders reloads the content in the development server. */
const CONTENT_FOLDERS = ['levels', 'learning-path', 'courses', 'items', 'exams', 'src/courseware/facts'].map(
  (path) => join(productRoot, path),
);

/** Provides the compiled levels and questions. They are declared in `virtual-modules.d.ts`. */
export function contentPlugin(compiler = createContentCompiler()): Plugin {
  let compile = compiler;
  return {
    name: 'cluster-room-content',
    // The filters prevent the bundler from calling these hooks for thousands of unrelated modules.
    resolveId: { filter: { id: MODULE_ID }, handler: (id) => (id.startsWith('\0') ? id : `\0${id}`) },
    load: {
      filter: { id: MODULE_ID },
      async handler(id) {
        const part = PARTS[MODULE_ID.exec(id)?.[1] ?? ''];
        return part && (await compile(part))[id.slice(1)];
      },
    },
    configureServer({ watcher, moduleGraph, ws }) {
      watcher.add(CONTENT_FOLDERS).on('all', (_event, path) => {
        if (!CONTENT_FOLDERS.some((folder) => path.startsWith(folder + sep))) return;
        compile = createContentCompiler();
        for (const [id, module] of moduleGraph.idToModuleMap)
          if (MODULE_ID.test(id)) moduleGraph.invalidateModule(module);
        ws.send({ type: 'full-reload' });
      });
    },
  };
}
