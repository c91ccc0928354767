import type { KeyValueStore } from './key-value-store.ts';
import { findKeyRule } from './store-keys.ts';

/** A store that reports the changes that this tab makes. */
export interface WatchedStore extends KeyValueStore {
  onChange(listener: (key: string, isRemoved: boolean) => void): void;
}

export function watchStore(store: KeyValueStore): WatchedStore {
  const listeners = new Set<Parameters<WatchedStore['onChange']>[0]>();
  const report = (key: string, value: unknown) => {
    // The error fails any test that reaches the key, but does not interrupt a user's work.
    if (value !== undefined && findKeyRule(key) === null)
      queueMicrotask(() => {
        throw new Error(`The storage key "${key}" is missing from storeKeys`);
      });
    for (const listener of listeners) listener(key, value === undefined);
  };
  return {
    isPersistent: store.isPersistent,
    ...(store.scope !== undefined && { scope: store.scope }),
    read: (key) => store.read(key),
    keys: () => store.keys(),
    isStored: (key) => store.isStored(key),
    write: (key, value) => store.write(key, value).then(() => report(key, value)),
    remove: (key) => store.remove(key).then(() => report(key, undefined)),
    async update(key, updater) {
      const value = await store.update(key, updater);
      report(key, value);
      return value;
    },
    onChange: (listener) => void listeners.add(listener),
  };
}
