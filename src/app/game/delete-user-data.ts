import { emptyProgress } from '../platform/progress/progress.ts';
import { hasDiskCopy } from '../platform/routes/page-host.ts';
import type { AppServices } from '../platform/services.ts';
import { clearSessionValues } from '../platform/store/session-value.ts';
import { defaultSettings } from '../platform/store/settings.ts';
import { getCopyWriter } from './disk-copy/copy-writer.ts';

/** Deletes everything in this browser and its copy on disk. If the copy cannot be deleted, rejects and keeps both. */
export async function deleteAllData(services: AppServices): Promise<void> {
  // An open game would otherwise be resumed from memory and saved again.
  await (await import('./run-actor.ts')).closeGame(services);
  if (hasDiskCopy()) await getCopyWriter(services).erase(() => clearBrowser(services));
  else await clearBrowser(services);
}

async function clearBrowser(services: AppServices): Promise<void> {
  for (const key of await services.storage.keys()) await services.storage.remove(key);
  clearSessionValues();
  await services.settings.change(() => defaultSettings);
  await services.progress.change(() => emptyProgress);
  await services.ownLevels.change(() => ({}));
}
