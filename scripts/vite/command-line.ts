import { join } from 'node:path';
import { runnerImport } from 'vite';

/**
 * The command-line loaders for levels and questions. Their errors include the file, line and suggested fix.
 */
type CommandLine = typeof import('./built-texts.ts');

const loaded = new Map<string, Promise<CommandLine>>();

/** Imports the loaders once for all plugins, because importing the engine takes several seconds. */
export function commandLine(root: string): Promise<CommandLine> {
  const before = loaded.get(root);
  if (before !== undefined) return before;
  const file = join(root, 'scripts/vite/built-texts.ts');
  const code = runnerImport<CommandLine>(file).then(({ module }) => module);
  loaded.set(root, code);
  return code;
}
