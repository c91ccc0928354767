import { join } from 'node:path';
import { runnerImport } from 'vite';
import { fastExportsPlugin } from './fast-exports-plugin.ts';

/**
 * The command-line loaders for levels and questions. Their errors include the file, line and suggested fix.
 */
type ContentLoaders = typeof import('./content-loaders.ts');

const loaded = new Map<string, Promise<ContentLoaders>>();

/** Imports the loaders once for all plugins, because importing the engine takes several seconds. */
export function importContentLoaders(root: string): Promise<ContentLoaders> {
  const cached = loaded.get(root);
  if (cached !== undefined) return cached;
  const file = join(root, 'scripts/vite/content-loaders.ts');
  const code = runnerImport<ContentLoaders>(file, { plugins: [fastExportsPlugin()] }).then(
    ({ module }) => module,
  );
  loaded.set(root, code);
  return code;
}
