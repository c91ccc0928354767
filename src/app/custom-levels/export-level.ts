import { download } from '../shell/download.ts';
import type { Keeper } from '../store/keeper.ts';
import { writtenIdOf } from '../store/own-levels.ts';

/** Downloads a custom level as a ZIP file. The compression module is loaded on demand. */
export async function exportLevel(keeper: Keeper, levelId: string): Promise<void> {
  const { zipOfLevel } = await import('./zip-of-level.ts');
  const zip = await zipOfLevel(keeper, levelId);
  download(`${writtenIdOf(levelId)}.zip`, new Blob([zip], { type: 'application/zip' }));
}
