import { type Proof, type ProofProgress, proving, usualProof } from '#authoring';
import type { ProvableLevel } from '#levels';

/** What the worker tells: how far it is, then what it has found. */
export type ProofMessage =
  | { readonly kind: 'progress'; readonly progress: ProofProgress }
  | { readonly kind: 'proof'; readonly proof: Proof };

const tell = (message: ProofMessage): void => self.postMessage(message);

/** Gets a level and plays it as `sim levels` does, beside the page. Whoever wants no answer any more ends it. */
self.addEventListener('message', ({ data }: MessageEvent<ProvableLevel>) => {
  const runs = proving(data, usualProof);
  let step = runs.next();
  for (; step.done !== true; step = runs.next()) tell({ kind: 'progress', progress: step.value });
  tell({ kind: 'proof', proof: step.value });
});
