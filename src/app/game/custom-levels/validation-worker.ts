import '../../platform/configure-zod.ts';
import {
  defaultValidationOptions,
  type LevelValidationResult,
  type ValidationProgress,
  validateLevelIncrementally,
} from '#authoring';
import type { LevelWithFaultyRuns } from '#levels';

/** A message from the validation worker: progress updates, followed by the result (`proof`). */
export type ValidationWorkerMessage =
  | { readonly kind: 'progress'; readonly progress: ValidationProgress }
  | { readonly kind: 'proof'; readonly proof: LevelValidationResult };

const post = (message: ValidationWorkerMessage): void => self.postMessage(message);

/** Validates a level as `sim levels` does. */
function validate(level: LevelWithFaultyRuns): void {
  const runs = validateLevelIncrementally(level, defaultValidationOptions);
  let step = runs.next();
  for (; step.done !== true; step = runs.next()) post({ kind: 'progress', progress: step.value });
  post({ kind: 'proof', proof: step.value });
}

// To cancel, terminate the worker.
self.addEventListener('message', ({ data }: MessageEvent<LevelWithFaultyRuns>) => validate(data));
