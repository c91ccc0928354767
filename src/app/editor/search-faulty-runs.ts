import type { findSilverAndBronzeRuns } from '#authoring';
import type { LevelWithFaultyRuns } from '#levels';
import { createAppendEdits, type LevelDraft } from './draft.ts';

/** Adds generated silver and bronze runs to a draft that compiles. Returns the number of new runs. */
export async function addGeneratedFaultyRuns(draft: LevelDraft): Promise<number> {
  const { compiled } = draft.check();
  if (!compiled.ok) return 0;
  const found = await findSilverAndBronzeRunsInWorker(compiled.value);
  const { mistakes } = draft.state.get();
  const added = found.filter(({ id }) => !mistakes.some((one) => one.id === id));
  if (added.length > 0) draft.edit(createAppendEdits('blunders.yaml', ['blunders'], mistakes, added));
  return added.length;
}

/** Generates faulty runs in a worker, so that the editor stays responsive. */
async function findSilverAndBronzeRunsInWorker(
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
