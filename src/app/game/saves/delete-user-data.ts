import { emptyProgress } from '../../platform/progress/progress.ts';
import type { AppServices } from '../../platform/services.ts';
import { clearSessionValues } from '../../platform/store/session-value.ts';
import { defaultSettings } from '../../platform/store/settings.ts';

/** Deletes all settings, progress, study data, custom levels and runs, including archived runs. */
export async function deleteAllData(services: AppServices): Promise<void> {
  // An open game would otherwise be resumed from memory and saved again.
  await (await import('../run-actor.ts')).closeGame(services);
  for (const key of await services.storage.keys()) await services.storage.remove(key);
  clearSessionValues();
  await services.settings.change(() => defaultSettings);
  await services.progress.change(() => emptyProgress);
  await services.ownLevels.change(() => ({}));
}
