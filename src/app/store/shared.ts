import { createStore, type Followed } from './external-store.ts';
import type { Keeper } from './keeper.ts';

/** A value that all tabs of the game have in common. */
export interface Shared<T> extends Followed<T> {
  /** Shows the change at once, and makes it to what is kept at that moment: no tab undoes what another has done. A step is made more than once. */
  change(step: (now: T) => T): Promise<void>;
}

/**
 * Reads a kept value and follows what other tabs make of it.
 *
 * @param parse reads a value of any age or origin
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
    // What is kept after the own change holds that of the other tab as well.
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
      // What only this tab has is complete on its screen, and of no use to the others.
      if (!keeper.isLasting.get()) return;
      if (underWay === 0) shown.set(kept);
      tabs?.postMessage(kept);
    },
  };
}

/** The way to the other tabs; null where the browser blocks it together with the store. */
export function openChannel(name: string): BroadcastChannel | null {
  try {
    return new BroadcastChannel(name);
  } catch {
    return null;
  }
}
