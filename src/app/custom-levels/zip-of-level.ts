import { writeLevelZip } from '#authoring';
import type { Keeper } from '../store/keeper.ts';
import { writtenIdOf } from '../store/own-levels.ts';
import { readOwnLevel } from './level-store.ts';

/** Zips a custom level in the standard folder layout. Its custom presets go in a sibling folder. */
export async function zipOfLevel(keeper: Keeper, levelId: string): Promise<Uint8Array<ArrayBuffer>> {
  const files = (await readOwnLevel(keeper, levelId)) ?? {};
  const pathOf = (name: string): string =>
    name.startsWith('presets/') ? name : `${writtenIdOf(levelId)}/${name}`;
  return writeLevelZip(new Map(Object.entries(files).map(([name, text]) => [pathOf(name), text])));
}
