import { stripCustomPrefix } from '../../platform/store/custom-level-index.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import { download } from '../../shell/download.ts';

/** Downloads a custom level as a ZIP file. The compression module is loaded on demand. */
export async function downloadLevelZip(store: KeyValueStore, levelId: string): Promise<void> {
  const { createLevelZip } = await import('./zip-of-level.ts');
  const zip = await createLevelZip(store, levelId);
  download(`${stripCustomPrefix(levelId)}.zip`, new Blob([zip], { type: 'application/zip' }));
}
