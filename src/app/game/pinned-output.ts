import type { Session } from '#session';
import { createStore, type Store } from '../platform/store/external-store.ts';
import type { PinnedOutput } from '../platform/store/runs.ts';

const stores = new WeakMap<Session, Store<PinnedOutput>>();

/** Returns the store that holds the text of a run's pinned command output. It is saved with the run. */
export function getPinnedOutputStore(session: Session): Store<PinnedOutput> {
  const store = stores.get(session) ?? createStore<PinnedOutput>({});
  stores.set(session, store);
  return store;
}
