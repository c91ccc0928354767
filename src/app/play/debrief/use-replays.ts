import { useEffect, useState } from 'react';
import type { RunAnalysis, Session } from '#session';
import { prepareHistory } from '../../game/history/prepare-history.ts';
import type { ReferenceTimeline, ReplayRequest, ReplayWorkerMessage } from './debrief-worker.ts';

/** The state of a run's analysis. `share` is its progress, from 0 to 1. */
export type CounterfactualSearchState =
  | { readonly kind: 'searching'; readonly share: number }
  | Extract<ReplayWorkerMessage, { kind: 'found' | 'failed' }>;

/** Returns the analysis, which is empty until the search has ended. */
export const getAnalysis = (search: CounterfactualSearchState): Partial<RunAnalysis> =>
  search.kind === 'found' ? search : {};

/** The results received from the replay worker so far. */
export interface ReplayResults {
  readonly search: CounterfactualSearchState;
  readonly reference: ReferenceTimeline | null;
}

/** Analyzes the run and plays the reference solution in a worker. */
export function useBackgroundReplays(session: Session): ReplayResults {
  const [search, setSearch] = useState<CounterfactualSearchState>({ kind: 'searching', share: 0 });
  const [reference, setReference] = useState<ReferenceTimeline | null>(null);
  useEffect(() => {
    // The timeline needs the history. If the save is damaged, the search reports it.
    void prepareHistory(session);
    const worker = new Worker(new URL('./debrief-worker.ts', import.meta.url), { type: 'module' });
    worker.addEventListener('message', ({ data }: MessageEvent<ReplayWorkerMessage>) => {
      if (data.kind === 'reference') setReference(data.run);
      else if (data.kind === 'progress') setSearch({ kind: 'searching', share: data.share });
      else setSearch(data);
    });
    worker.addEventListener('error', () => setSearch({ kind: 'failed' }));
    worker.postMessage({ save: session.save() } satisfies ReplayRequest);
    return () => worker.terminate();
  }, [session]);
  return { search, reference };
}
