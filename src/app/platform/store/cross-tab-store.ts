import { createStore, type ReadableStore } from './external-store.ts';
import type { KeyValueStore } from './key-value-store.ts';

/** A persistent value that is synchronized across browser tabs. */
export interface CrossTabStore<T> extends ReadableStore<T> {
  /**
   * Applies the update locally right away, then atomically to the stored value, so that other tabs' changes
   * are not lost. `updater` runs more than once and must be pure.
   */
  change(updater: (current: T) => T): Promise<void>;
}

/**
 * Loads a stored value and keeps it in sync with other tabs.
 *
 * @param parse Converts an untrusted value from any release.
 */
export async function openCrossTabStore<T>(
  storage: KeyValueStore,
  key: string,
  parse: (value: unknown) => T,
): Promise<CrossTabStore<T>> {
  const local = createStore(parse(await storage.read(key)));
  const tabs = openBroadcastChannel(`cluster-room:${storage.scope ?? ''}${key}`);
  let pendingUpdates = 0;
  tabs?.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
    // If a local update is pending, its result will already include the other tab's change.
    if (pendingUpdates === 0) local.set(parse(data));
  });
  return {
    get: local.get,
    subscribe: local.subscribe,
    async change(updater) {
      pendingUpdates += 1;
      local.set(updater(local.get()));
      const stored = parse(await storage.update(key, (current) => updater(parse(current))));
      pendingUpdates -= 1;
      // If storage failed, keep the local value and do not broadcast it.
      if (!storage.isPersistent.get()) return;
      if (pendingUpdates === 0) local.set(stored);
      tabs?.postMessage(stored);
    },
  };
}

/** Opens a channel to the other tabs. Returns null if the browser blocks it along with storage. */
export function openBroadcastChannel(name: string): BroadcastChannel | null {
  try {
    return new BroadcastChannel(name);
  } catch {
    return null;
  }
}
