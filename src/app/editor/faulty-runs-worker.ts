import { findSilverAndBronzeRuns } from '#authoring';
import type { LevelWithFaultyRuns } from '#levels';

/** Receives a level and responds with faulty runs that earn silver and bronze medals. */
self.addEventListener('message', ({ data }: MessageEvent<LevelWithFaultyRuns>) =>
  self.postMessage(findSilverAndBronzeRuns(data)),
);
