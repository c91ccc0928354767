import { createStore, type Followed } from './external-store.ts';
import type { Keeper } from './keeper.ts';

/** A persistent value that is synchronized across browser tabs. */
export interface Shared<T> extends Followed<T> {
  /**
   * Applies the update locally right away, then atomically to the stored value, so that other tabs' changes
   * are not lost. `updater` runs more than once and must be pure.
   */
  change(step: (now: T) => T): Promise<void>;
}

/**
 * Loads a stored value and keeps it in sync with other tabs.
 *
 * @param parse Converts an untrusted value from any release.
 */
export async function share<T>(
  keeper: Keeper,
  key: string,
  parse: (value: unknown) => T,
): Promise<Shared<T>> {
  const shown = createStore(parse(await keeper.read(key)));
  const tabs = openChannel(`cluster-room:${keeper.scope ?? ''}${key}`);
  let underWay = 0;
  tabs?.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
    // If a local update is pending, its result will already include the other tab's change.
    if (underWay === 0) shown.set(parse(data));
  });
  return {
    get: shown.get,
    subscribe: shown.subscribe,
    async change(step) {
      underWay += 1;
      shown.set(step(shown.get()));
      const kept = parse(await keeper.update(key, (now) => step(parse(now))));
      underWay -= 1;
      // If storage failed, keep the local value and do not broadcast it.
      if (!keeper.isLasting.get()) return;
      if (underWay === 0) shown.set(kept);
      tabs?.postMessage(kept);
    },
  };
}

/** Opens a channel to the other tabs. Returns null if the browser blocks it along with storage. */
export function openChannel(name: string): BroadcastChannel | null {
  try {
    return new BroadcastChannel(name);
  } catch {
    return null;
  }
}
