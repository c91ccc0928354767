import type { ReadableStore } from '../platform/store/external-store.ts';
import type { KeyValueStore } from '../platform/store/key-value-store.ts';

/**
 * Wraps a store and prefixes its keys. This separates the packages in one LMS, and the learners on one
 * computer, which all share the same browser storage. `onSaved` is called after each write.
 */
export function createPrefixedStore(
  browser: KeyValueStore,
  prefix: string,
  isLasting: ReadableStore<boolean> = browser.isPersistent,
  onSaved: (key: string, value: unknown) => void = () => {},
): KeyValueStore {
  const write = async (key: string, value: unknown) => {
    await browser.write(prefix + key, value);
    onSaved(key, value);
  };
  return {
    isPersistent: isLasting,
    scope: (browser.scope ?? '') + prefix,
    read: (key) => browser.read(prefix + key),
    write,
    async update(key, step) {
      const value = await browser.update(prefix + key, step);
      onSaved(key, value);
      return value;
    },
    remove: (key) => write(key, undefined),
    isStored: (key) => browser.isStored(prefix + key),
    async keys() {
      const all = await browser.keys();
      return all.filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length));
    },
  };
}
