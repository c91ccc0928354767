import { readOwnLevels } from '../custom-levels/level-store.ts';
import { noProgress } from '../progress/progress.ts';
import { makeProgressFile } from '../progress/progress-file.ts';
import type { Services } from '../services/services.ts';
import { downloadJson } from '../shell/download.ts';
import { readRuns } from '../store/runs.ts';
import { defaultSettings } from '../store/settings.ts';

/** Hands the player one file with settings, progress, own levels and the newest run of each level. */
export async function exportEverything(services: Services): Promise<void> {
  const runs = await readRuns(services.keeper);
  const levels = await readOwnLevels(services);
  const file = makeProgressFile(services.settings.get(), services.progress.get(), runs, levels);
  downloadJson('cluster-room-progress.json', file);
}

/** Forgets settings, progress, own levels and runs, also those that were set aside. */
export async function forgetEverything(services: Services): Promise<void> {
  for (const key of await services.keeper.keys()) await services.keeper.remove(key);
  await services.settings.change(() => defaultSettings);
  await services.progress.change(() => noProgress);
  await services.ownLevels.change(() => ({}));
}
