import type { World } from '#domain';
import { listFailures, type Trial } from '#session';
import { startTrialWorker } from '../../game/design-scores/start-trial-worker.ts';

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
  const update = (hasFailed = false) => {
    const status = hasFailed ? 'failed' : trials.length < total ? 'running' : 'finished';
    if (status !== 'running') stop();
    report({ status, trials, total });
  };
  const addTrial = (trial: Trial) => {
    trials = [...trials, trial];
    update();
  };
  const stop = startTrialWorker({ world }, addTrial, () => update(true));
  update();
  return stop;
}
