import { customLevelFoldersByName, loadLevel, rereadOnContentChange } from '#courseware';
import type { CompiledLevel } from '#levels';
import { type Output, reportLevelErrors } from './output.ts';

/**
 * The custom levels that a class server offers. Errors in their files are reported on the server's console.
 */
export function createCustomLevelSource(dataFolder: string, output: Output) {
  const compiled = rereadOnContentChange(dataFolder, () => new Map<string, ReturnType<typeof loadLevel>>());
  return {
    ids: () => [...customLevelFoldersByName(dataFolder).keys()],
    load(id: string): CompiledLevel | null {
      const folder = customLevelFoldersByName(dataFolder).get(id);
      if (folder === undefined) return null;
      const levels = compiled();
      const level = levels.get(id) ?? loadLevel(folder);
      levels.set(id, level);
      if (level.ok) return level.value;
      if (level.error.kind === 'level') reportLevelErrors(output, level.error.errors);
      return null;
    },
  };
}
