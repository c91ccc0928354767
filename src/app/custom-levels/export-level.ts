import { download } from '../shell/download.ts';
import type { Keeper } from '../store/keeper.ts';
import { writtenIdOf } from '../store/own-levels.ts';

/** Hands the player an own level as a zip. What packs it is fetched for that. */
export async function exportLevel(keeper: Keeper, levelId: string): Promise<void> {
  const { zipOfLevel } = await import('./zip-of-level.ts');
  const zip = await zipOfLevel(keeper, levelId);
  download(`${writtenIdOf(levelId)}.zip`, new Blob([zip], { type: 'application/zip' }));
}
