import { useEffect, useState } from 'react';
import type { CounterfactualList, Session } from '#session';
import type { ReferenceRun, ReplayWorkerMessage } from './replay-worker.ts';

/** The state of the search for avoidable downtime. `share` is its progress, from 0 to 1. */
export type CounterfactualSearchState =
  | { readonly kind: 'searching'; readonly share: number }
  | { readonly kind: 'found'; readonly list: CounterfactualList }
  | { readonly kind: 'failed' };

/** The results received from the replay worker so far. */
export interface ReplayResults {
  readonly search: CounterfactualSearchState;
  readonly reference: ReferenceRun | null;
}

/** Starts a worker that plays the reference solution and replays the run with its weaknesses fixed. */
export function useBackgroundReplays(session: Session): ReplayResults {
  const [search, setSearch] = useState<CounterfactualSearchState>({ kind: 'searching', share: 0 });
  const [reference, setReference] = useState<ReferenceRun | null>(null);
  useEffect(() => {
    const worker = new Worker(new URL('./replay-worker.ts', import.meta.url), { type: 'module' });
    worker.addEventListener('message', ({ data }: MessageEvent<ReplayWorkerMessage>) => {
      if (data.kind === 'reference') setReference(data.run);
      else if (data.kind === 'progress')
        setSearch({ kind: 'searching', share: data.progress.done / data.progress.of });
      else setSearch(data);
    });
    worker.addEventListener('error', () => setSearch({ kind: 'failed' }));
    worker.postMessage(session.save());
    return () => worker.terminate();
  }, [session]);
  return { search, reference };
}
