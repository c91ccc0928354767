import type { World } from '#domain';
import { forkForFailureTest, listFailures, runTrial, TRIAL_LIMIT_MS, type Trial } from '#session';

/** Receives a world, and sends one trial for each of its failures as soon as the trial ends. */
self.addEventListener('message', ({ data }: MessageEvent<World>) => {
  const fork = forkForFailureTest(data);
  for (const failure of listFailures(fork))
    self.postMessage(runTrial(fork, failure, TRIAL_LIMIT_MS) satisfies Trial);
});
