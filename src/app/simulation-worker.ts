import { runTrials, type TrialRequest } from './game/design-scores/run-trials.ts';
import { type ReplayRequest, runReplays } from './play/debrief/run-replays.ts';

// Each worker file contains its own copy of the engine, so trials and replays share one file.
self.addEventListener('message', ({ data }: MessageEvent<TrialRequest | ReplayRequest>) =>
  'save' in data ? runReplays(data) : runTrials(data),
);
