import { useMemo } from 'react';
import type { World } from '#domain';
import type { RunAnalysis, Session } from '#session';
import { createStore, type ReadableStore, useStore } from '../../platform/store/external-store.ts';
import type { RunWorkerRequest } from '../run-worker.ts';
import { startRunWorker } from '../start-run-worker.ts';
import { isHistoryPending, prepareHistory } from './prepare-history.ts';
import type { ReferenceTimeline, ReplayWorkerMessage } from './run-replays.ts';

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

/** A tab shows one run at a time, so a new analysis replaces the latest one. */
let latest: { world: World; worker: Worker; results: ReadableStore<ReplayResults> } | undefined;

/** Analyzes the run and plays the reference solution in a worker, unless that has already been started. */
export function startReplays(session: Session): ReadableStore<ReplayResults> {
  const { world } = session.frame();
  if (latest?.world === world && latest.results.get().search.kind !== 'failed') return latest.results;
  latest?.worker.terminate();
  const results = createStore<ReplayResults>({ search: { kind: 'searching', share: 0 }, reference: null });
  const update = (change: Partial<ReplayResults>) => results.set({ ...results.get(), ...change });
  const worker = startRunWorker();
  worker.addEventListener('message', ({ data }: MessageEvent<ReplayWorkerMessage>) => {
    if (data.kind === 'history') session.savedHistory?.load(data.checkpoints);
    else if (data.kind === 'reference') update({ reference: data.run });
    else update({ search: data.kind === 'progress' ? { kind: 'searching', share: data.share } : data });
  });
  worker.addEventListener('error', () => update({ search: { kind: 'failed' } }));
  const save = session.save();
  // The timeline needs the history. If the run has moved on since it was resumed, the worker replays another one.
  const needsHistory = isHistoryPending(session) && session.savedHistory?.request.hash === save.hash;
  if (!needsHistory) void prepareHistory(session);
  worker.postMessage({ replays: { save, needsHistory } } satisfies RunWorkerRequest);
  latest = { world, worker, results };
  return results;
}

export const useBackgroundReplays = (session: Session): ReplayResults =>
  useStore(useMemo(() => startReplays(session), [session]));
