/** Whether sweeps cover all their items, as in the soak run. To enable this, set `SWEEP=full`. */
export const isFullSweep = (): boolean => process.env['SWEEP'] === 'full';

/**
 * Whether the item at `index` belongs to a sample of every nth item. The sample is the same in every run.
 * Sweeps of the same list use different offsets, so that they cover different items.
 */
export const isSampled = (index: number, interval: number, offset = 0): boolean =>
  isFullSweep() || (index + offset) % interval === 0;

/** Returns the items for which `isSampled` is true. */
export const sample = <T>(items: readonly T[], interval: number, offset = 0): readonly T[] =>
  items.filter((_, index) => isSampled(index, interval, offset));

/** Returns the items that have a feature that no earlier item has. Together, they have every feature. */
export function sampleCovering<T>(
  items: readonly T[],
  listFeatures: (item: T) => readonly string[],
): readonly T[] {
  const covered = new Set<string>();
  return items.filter((item) => {
    const before = covered.size;
    for (const feature of listFeatures(item)) covered.add(feature);
    return isFullSweep() || covered.size > before;
  });
}
