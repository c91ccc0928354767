import { readOwnLevels } from '../custom-levels/level-store.ts';
import { noProgress } from '../progress/progress.ts';
import { makeProgressFile } from '../progress/progress-file.ts';
import type { Services } from '../services/services.ts';
import { downloadJson } from '../shell/download.ts';
import { readRuns } from '../store/runs.ts';
import { defaultSettings } from '../store/settings.ts';

/** Downloads one file with the settings, progress, custom levels and each level's latest run. */
export async function exportEverything(services: Services): Promise<void> {
  const runs = await readRuns(services.keeper);
  const levels = await readOwnLevels(services);
  const file = makeProgressFile(services.settings.get(), services.progress.get(), runs, levels);
  downloadJson('cluster-room-progress.json', file);
}

/** Deletes all settings, progress, custom levels and runs, including archived runs. */
export async function forgetEverything(services: Services): Promise<void> {
  for (const key of await services.keeper.keys()) await services.keeper.remove(key);
  await services.settings.change(() => defaultSettings);
  await services.progress.change(() => noProgress);
  await services.ownLevels.change(() => ({}));
}
