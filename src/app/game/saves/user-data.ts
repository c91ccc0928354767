import { withProductVersion } from '#version';
import { createProgressFile, readStudyData } from '../../platform/progress/progress-file.ts';
import type { AppServices } from '../../platform/services.ts';
import { hasGradedRunInProgress, type RunRecord, readLatestRuns } from '../../platform/store/runs.ts';
import { downloadJson } from '../../shell/download.ts';
import { readAllCustomLevels } from '../custom-levels/level-store.ts';

/** Downloads one file with the settings, progress, study data, custom levels and each level's latest run. */
export async function exportAllData(services: AppServices): Promise<void> {
  const runs: RunRecord[] = [];
  // A save contains the causes and the solution, so a graded run is exported only after it has ended.
  for (const run of await readLatestRuns(services.storage))
    if (!(await hasGradedRunInProgress(services.storage, run.levelId))) runs.push(run);
  const levels = await readAllCustomLevels(services);
  const study = await readStudyData(services.storage);
  const file = createProgressFile(services.settings.get(), services.progress.get(), runs, levels, study);
  downloadJson('cluster-room-progress.json', withProductVersion(file));
}
