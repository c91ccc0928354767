import type { World } from '#domain';
import { findNodeByName } from '#domain/selectors';
import type { UserFile } from '../prompt-types.ts';

const FOLDER = '\\Scripts';

interface Script {
  readonly computer: string;
  readonly name: string;
  readonly text: string;
}

/** Places a level's scripts in `C:\Scripts` as the user's own files, so that they can be edited. */
export const toScriptFiles = (world: World, scripts: readonly Script[]): readonly UserFile[] =>
  scripts.flatMap(({ computer, name, text }): UserFile[] => {
    const volume = findNodeByName(world, computer)?.id.toLowerCase();
    if (volume === undefined) return [];
    return [
      { kind: 'folder', folder: volume, name: FOLDER, lines: [], writtenAt: 0 },
      { folder: volume + FOLDER.toLowerCase(), name, lines: text.trimEnd().split('\n'), writtenAt: 0 },
    ];
  });
