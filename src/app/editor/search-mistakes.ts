import type { findMistakes } from '#authoring';
import type { ProvableLevel } from '#levels';

/** Generates faulty runs in a worker, so that the editor stays responsive. */
export async function searchMistakes(level: ProvableLevel): Promise<ReturnType<typeof findMistakes>> {
  const worker = new Worker(new URL('./mistakes-worker.ts', import.meta.url), { type: 'module' });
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
