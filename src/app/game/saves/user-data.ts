import { withProductVersion } from '#version';
import { readProgressFile } from '../../platform/progress/progress-file.ts';
import { readLmsPackage } from '../../platform/routes/page-host.ts';
import type { AppServices } from '../../platform/services.ts';
import { download } from '../../shell/download.ts';

/** Downloads one file with everything that the browser stores for the learner. */
export async function exportAllData({ storage }: AppServices): Promise<void> {
  const file = await readProgressFile(storage, readLmsPackage() !== null);
  // Indentation would double the size of every run.
  const text = JSON.stringify(withProductVersion(file));
  download('cluster-room-progress.json', new Blob([text], { type: 'application/json' }));
}
