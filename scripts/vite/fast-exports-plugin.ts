import type { Plugin } from 'vite';

/** V8 converts an object to its fast representation once the object is in use as a prototype. */
const OPTIMIZE_EXPORTS = `
;{
  const child = Object.create(__vite_ssr_exports__);
  const lookUp = () => child.__missingExport;
  for (let count = 0; count < 12; count++) lookUp();
}`;

/**
 * Speeds up calls between source modules in Vite's module runner. The runner reads every import through a
 * getter on an object that V8 stores as a hash table, which prevents inlining. This plugin changes only how
 * V8 stores that object, so live bindings and spies still work. Do not use it in a bundle.
 */
export function fastExportsPlugin(): Plugin {
  return {
    name: 'cluster-room-fast-exports',
    enforce: 'post',
    transform: {
      filter: { id: { include: /\/src\/.*\.ts$/, exclude: /\/node_modules\// } },
      handler: (code) => ({ code: code + OPTIMIZE_EXPORTS, map: null }),
    },
  };
}
