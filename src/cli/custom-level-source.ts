import { customLevelFoldersByName, loadLevel } from '#courseware';
import type { CompiledLevel } from '#levels';
import { type Output, reportLevelErrors } from './output.ts';

/**
 * The custom levels that a class server offers. Errors in their files are reported on the server's console.
 */
export function createCustomLevelSource(dataFolder: string, output: Output) {
  return {
    ids: () => [...customLevelFoldersByName(dataFolder).keys()],
    load(id: string): CompiledLevel | null {
      const folder = customLevelFoldersByName(dataFolder).get(id);
      if (folder === undefined) return null;
      const level = loadLevel(folder);
      if (level.ok) return level.value;
      if (level.error.kind === 'level') reportLevelErrors(output, level.error.errors);
      return null;
    },
  };
}
