import type { Followed } from '../store/external-store.ts';
import type { Keeper } from '../store/keeper.ts';

/**
 * Wraps a store and prefixes its keys. This separates the packages in one LMS, and the learners on one
 * computer, which all share the same browser storage. `onSaved` is called after each write.
 */
export function lmsKeeper(
  browser: Keeper,
  place: string,
  isLasting: Followed<boolean> = browser.isLasting,
  onKept: (key: string, value: unknown) => void = () => {},
): Keeper {
  const write = async (key: string, value: unknown) => {
    await browser.write(place + key, value);
    onKept(key, value);
  };
  return {
    isLasting,
    scope: (browser.scope ?? '') + place,
    read: (key) => browser.read(place + key),
    write,
    async update(key, step) {
      const value = await browser.update(place + key, step);
      onKept(key, value);
      return value;
    },
    remove: (key) => write(key, undefined),
    async keys() {
      const all = await browser.keys();
      return all.filter((key) => key.startsWith(place)).map((key) => key.slice(place.length));
    },
  };
}
