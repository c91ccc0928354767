import type { findSilverAndBronzeRuns } from '#authoring';
import type { LevelWithFaultyRuns } from '#levels';

/** Generates faulty runs in a worker, so that the editor stays responsive. */
export async function findSilverAndBronzeRunsInWorker(
  level: LevelWithFaultyRuns,
): Promise<ReturnType<typeof findSilverAndBronzeRuns>> {
  const worker = new Worker(new URL('./faulty-runs-worker.ts', import.meta.url), { type: 'module' });
  try {
    return await new Promise((resolve, reject) => {
      worker.addEventListener('message', ({ data }) => resolve(data));
      worker.addEventListener('error', reject);
      worker.postMessage(level);
    });
  } finally {
    worker.terminate();
  }
}
