import '../platform/configure-zod.ts';
import { findSilverAndBronzeRuns } from '#authoring';
import type { LevelWithFaultyRuns } from '#levels';

self.addEventListener('message', ({ data }: MessageEvent<LevelWithFaultyRuns>) =>
  self.postMessage(findSilverAndBronzeRuns(data)),
);
