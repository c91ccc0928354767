// The values that are saved with a run, but are not part of its log.
import type { Session } from '#session';
import { createStore, type Store } from '../platform/store/external-store.ts';
import type { Effort, PinnedOutput } from '../platform/store/runs.ts';

function createRunStores<T>(initial: T): (session: Session) => Store<T> {
  const stores = new WeakMap<Session, Store<T>>();
  return (session) => {
    const store = stores.get(session) ?? createStore(initial);
    stores.set(session, store);
    return store;
  };
}

/** Returns the store that holds the text of a run's pinned command output. */
export const getPinnedOutputStore = createRunStores<PinnedOutput>({});

/** Returns the store that holds the effort of a run on the trainee's own. It holds null for any other run. */
export const getEffortStore = createRunStores<Effort | null>(null);
