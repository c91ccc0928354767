import type { DiskCopy } from '#files';
import { loadTranslations, t } from '#i18n';
import { isRecord } from '#kernel';
import { readProgressFile } from '../../platform/progress/progress-file.ts';
import type { AppServices } from '../../platform/services.ts';
import { createInMemoryStore } from '../../platform/store/key-value-store.ts';
import { isExportedKey } from '../../platform/store/store-keys.ts';
import { importProgress } from '../saves/import-progress.ts';
import { listDiskCopies, requestCopy } from './copy-requests.ts';
import { getCopyWriter, hasWork, readCopyId } from './copy-writer.ts';

/** The record that names the copy from which a copy was completely restored. */
const SOURCE_KEY = 'restored-from';

/** Imports another browser's copy, which stays on disk. Returns a sentence for each part that was skipped. */
export async function restoreDiskCopy(services: AppServices, copy: DiskCopy): Promise<readonly string[]> {
  await loadTranslations();
  const records = createInMemoryStore();
  const unreadable: string[] = [];
  for (const key of copy.keys) {
    const value: unknown = await (await requestCopy('GET', [copy.id, key])).json().catch(() => undefined);
    // A newer release can have stored keys that this one does not know.
    if (value === undefined || !(isExportedKey(key) || key === SOURCE_KEY)) unreadable.push(key);
    else await records.write(key, value);
  }
  const wasEmpty = !(await hasWork(services.storage));
  const { warnings } = await importProgress(services, await readProgressFile(records));
  const isCopied = await getCopyWriter(services).flush();
  if (unreadable.length > 0)
    return [...warnings, t('app:diskCopy.unreadable', { keys: unreadable.join(', ') })];
  // A failure only leaves an additional copy on disk.
  if (wasEmpty && isCopied && warnings.length === 0)
    await dropRedundantCopy(services, copy, await records.read(SOURCE_KEY)).catch(() => {});
  return warnings;
}

/**
 * A computer that is wiped every day would collect a copy for each day. The restored copy's own source is now
 * contained in two later copies, so it is deleted unless its browser has changed it since.
 */
async function dropRedundantCopy(
  { storage }: AppServices,
  restored: DiskCopy,
  source: unknown,
): Promise<void> {
  const ownId = await readCopyId(storage);
  if (ownId === null) return;
  await requestCopy(
    'PUT',
    [ownId, SOURCE_KEY],
    JSON.stringify({ id: restored.id, savedAt: restored.savedAt }),
  );
  const redundant = (await listDiskCopies()).copies.find(
    ({ id, savedAt }) => isRecord(source) && id === source['id'] && savedAt === source['savedAt'],
  );
  if (redundant !== undefined && redundant.id !== ownId) await requestCopy('DELETE', [redundant.id]);
}
