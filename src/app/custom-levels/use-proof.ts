import { useEffect, useState } from 'react';
import type { Proof, ProofProgress } from '#authoring';
import type { ProvableLevel } from '#levels';
import type { ProofMessage } from './prove-worker.ts';

export type ProofState =
  | { readonly kind: 'running'; readonly progress: ProofProgress | null }
  | { readonly kind: 'done'; readonly proof: Proof }
  | { readonly kind: 'failed' };

/** Validates a level in a worker, which is terminated on unmount. `load` is called once. */
export function useProof(load: () => Promise<ProvableLevel>): ProofState {
  const [state, setState] = useState<ProofState>({ kind: 'running', progress: null });
  // biome-ignore lint/correctness/useExhaustiveDependencies: validates the level as it was on mount
  useEffect(() => {
    const worker = new Worker(new URL('./prove-worker.ts', import.meta.url), { type: 'module' });
    const fail = () => setState({ kind: 'failed' });
    worker.addEventListener('message', ({ data }: MessageEvent<ProofMessage>) =>
      setState(
        data.kind === 'proof'
          ? { kind: 'done', proof: data.proof }
          : { kind: 'running', progress: data.progress },
      ),
    );
    worker.addEventListener('error', fail);
    load().then((level) => worker.postMessage(level), fail);
    return () => worker.terminate();
  }, []);
  return state;
}
