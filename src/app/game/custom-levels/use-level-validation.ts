import { useEffect, useState } from 'react';
import type { LevelValidationResult, ValidationProgress } from '#authoring';
import type { LevelWithFaultyRuns } from '#levels';
import type { ValidationWorkerMessage } from './validation-worker.ts';

export type ValidationState =
  | { readonly kind: 'running'; readonly progress: ValidationProgress | null }
  | { readonly kind: 'done'; readonly proof: LevelValidationResult }
  | { readonly kind: 'failed' };

/** Validates a level in a worker, which is terminated on unmount. `load` is called once. */
export function useLevelValidation(
  load: () => Promise<LevelWithFaultyRuns>,
  onResult?: (result: LevelValidationResult) => void,
): ValidationState {
  const [state, setState] = useState<ValidationState>({ kind: 'running', progress: null });
  // biome-ignore lint/correctness/useExhaustiveDependencies: validates the level as it was on mount
  useEffect(() => {
    const worker = new Worker(new URL('./validation-worker.ts', import.meta.url), { type: 'module' });
    const fail = () => setState({ kind: 'failed' });
    worker.addEventListener('message', ({ data }: MessageEvent<ValidationWorkerMessage>) => {
      if (data.kind === 'progress') return setState({ kind: 'running', progress: data.progress });
      setState({ kind: 'done', proof: data.proof });
      onResult?.(data.proof);
    });
    worker.addEventListener('error', fail);
    load().then((level) => worker.postMessage(level), fail);
    return () => worker.terminate();
  }, []);
  return state;
}
