import { writeLevelZip } from '#authoring';
import { stripCustomPrefix } from '../../platform/store/custom-level-index.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import { readCustomLevelFiles } from './level-store.ts';

/** Zips a custom level in the standard folder layout. Its custom presets go in a sibling folder. */
export async function createLevelZip(
  store: KeyValueStore,
  levelId: string,
): Promise<Uint8Array<ArrayBuffer>> {
  const files = (await readCustomLevelFiles(store, levelId)) ?? {};
  const pathOf = (name: string): string =>
    name.startsWith('presets/') ? name : `${stripCustomPrefix(levelId)}/${name}`;
  return writeLevelZip(new Map(Object.entries(files).map(([name, text]) => [pathOf(name), text])));
}
