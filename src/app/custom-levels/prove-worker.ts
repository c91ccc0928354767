import { type Proof, type ProofProgress, proving, usualProof } from '#authoring';
import type { ProvableLevel } from '#levels';

/** The worker sends progress updates, followed by the result. */
export type ProofMessage =
  | { readonly kind: 'progress'; readonly progress: ProofProgress }
  | { readonly kind: 'proof'; readonly proof: Proof };

const tell = (message: ProofMessage): void => self.postMessage(message);

/** Validates a level off the main thread, as `sim levels` does. To cancel, terminate the worker. */
self.addEventListener('message', ({ data }: MessageEvent<ProvableLevel>) => {
  const runs = proving(data, usualProof);
  let step = runs.next();
  for (; step.done !== true; step = runs.next()) tell({ kind: 'progress', progress: step.value });
  tell({ kind: 'proof', proof: step.value });
});
