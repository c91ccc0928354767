import type { CompiledLevel } from '#levels';

/** Memoizes a function by level identity and seed. */
export function once<L extends CompiledLevel, T>(
  make: (level: L, seed: number) => T,
): (level: L, seed: number) => T {
  const known = new WeakMap<L, Map<number, T>>();
  return (level, seed) => {
    const ofLevel = known.get(level) ?? new Map<number, T>();
    known.set(level, ofLevel);
    const before = ofLevel.get(seed);
    if (before !== undefined) return before;
    const made = make(level, seed);
    ofLevel.set(seed, made);
    return made;
  };
}
