import { writeLevelZip } from '#authoring';
import { CREATED_WITH } from '#version';
import { stripCustomPrefix } from '../../platform/store/custom-level-index.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import { readCustomLevelFiles } from './level-store.ts';

/** Zips a custom level in the standard folder layout. Its custom presets go in a sibling folder. */
export async function createLevelZip(
  store: KeyValueStore,
  levelId: string,
): Promise<Uint8Array<ArrayBuffer>> {
  // An import reads only YAML files, so a label in a separate file never becomes part of the level.
  const files = { ...(await readCustomLevelFiles(store, levelId)), 'created-with.txt': `${CREATED_WITH}\n` };
  const pathOf = (name: string): string =>
    name.startsWith('presets/') ? name : `${stripCustomPrefix(levelId)}/${name}`;
  return writeLevelZip(new Map(Object.entries(files).map(([name, text]) => [pathOf(name), text])));
}
