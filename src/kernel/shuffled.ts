import { drawRandom } from './rng.ts';

/**
 * Returns a deterministically shuffled copy. Different `stream` names give independent orders for the same
 * seed.
 */
export function shuffled<T>(list: readonly T[], seed: number, stream: string): readonly T[] {
  let state: number | undefined;
  const placed = list.map((item) => {
    const drawn = drawRandom(state, seed, stream);
    state = drawn.state;
    return { item, place: drawn.value };
  });
  return placed.toSorted((a, b) => a.place - b.place).map(({ item }) => item);
}
