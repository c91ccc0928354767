import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { levelsRoot } from '../../../src/courseware/load-level.ts';

/** Reads the files in a subfolder of `levels`, keyed by `prefix` plus the file name. */
export function readLevelsSubfolder(folder: string, prefix = ''): Map<string, Uint8Array> {
  const from = join(levelsRoot, folder);
  return new Map(readdirSync(from).map((name) => [prefix + name, readFileSync(join(from, name))]));
}

/** Reads the files of a built-in level and the built-in presets. */
export const readLevelFilesWithPresets = (id: string): Map<string, Uint8Array> =>
  new Map([...readLevelsSubfolder('presets', 'presets/'), ...readLevelsSubfolder(id)]);
