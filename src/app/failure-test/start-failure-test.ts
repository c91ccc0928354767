import type { World } from '#domain';
import { listFailures, type Trial } from '#session';

export interface FailureTestProgress {
  readonly status: 'running' | 'finished' | 'canceled' | 'failed';
  /** The trials that have ended, in the order of `listFailures`. */
  readonly trials: readonly Trial[];
  readonly total: number;
}

/** Runs the test in a worker, and reports its start and each trial. Returns a function that stops it silently. */
export function startFailureTest(world: World, report: (progress: FailureTestProgress) => void): () => void {
  const total = listFailures(world).length;
  let trials: readonly Trial[] = [];
  const worker = new Worker(new URL('./failure-test-worker.ts', import.meta.url), { type: 'module' });
  const stop = () => {
    worker.onmessage = null;
    worker.terminate();
  };
  const update = (hasFailed = false) => {
    const status = hasFailed ? 'failed' : trials.length < total ? 'running' : 'finished';
    if (status !== 'running') stop();
    report({ status, trials, total });
  };
  worker.onmessage = ({ data }: MessageEvent<Trial>) => {
    trials = [...trials, data];
    update();
  };
  worker.onerror = () => update(true);
  worker.postMessage(world);
  update();
  return stop;
}
