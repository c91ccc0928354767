import type { CompiledLevel } from '#levels';

/** Memoizes a function by level identity and seed. */
export function memoizeByLevelAndSeed<L extends CompiledLevel, T>(
  compute: (level: L, seed: number) => T,
): (level: L, seed: number) => T {
  const cache = new WeakMap<L, Map<number, T>>();
  return (level, seed) => {
    const bySeed = cache.get(level) ?? new Map<number, T>();
    cache.set(level, bySeed);
    const cached = bySeed.get(seed);
    if (cached !== undefined) return cached;
    const result = compute(level, seed);
    bySeed.set(seed, result);
    return result;
  };
}
