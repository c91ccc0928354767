import { toStatePath } from '#kernel';
import { memoizeByText } from './tables.ts';
import type { World } from './world.ts';

/** Returns a statechart's current state as a dotted path, or an empty string if the chart does not exist. */
export function chartStatePath(world: World, id: string): string {
  const chart = world.charts[id];
  return chart === undefined ? '' : toStatePath(chart.value);
}

/**
 * Creates a function that returns the statechart ID of an entity. It reuses each ID, because a newly joined string
 * must be flattened and hashed before it can serve as a key, which costs more than the lookup itself.
 */
export function createChartIdLookup<Id extends string>(prefix: string): (id: Id) => string {
  return memoizeByText((id) => `${prefix}:${id}`);
}
