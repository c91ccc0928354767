import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { levelsRoot } from '../../../src/cli/load-level.ts';

/** Reads the files in a subfolder of `levels`, keyed by `prefix` plus the file name. */
export function filesOf(folder: string, under = ''): Map<string, Uint8Array> {
  const from = join(levelsRoot, folder);
  return new Map(readdirSync(from).map((name) => [under + name, readFileSync(join(from, name))]));
}

/** Reads the files of a built-in level and the built-in presets. */
export const filesOfLevel = (id: string): Map<string, Uint8Array> =>
  new Map([...filesOf('presets', 'presets/'), ...filesOf(id)]);
