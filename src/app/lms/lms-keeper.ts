import type { Followed } from '../store/external-store.ts';
import type { Keeper } from '../store/keeper.ts';

/**
 * The browser's store as a package uses it. All packages of a learning platform share one store, and so do people who share
 * a computer: `place` keeps them apart. `onKept` hears of each change as soon as it is kept.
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
