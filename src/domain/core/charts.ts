import { toStatePath } from '#kernel';
import type { World } from './world.ts';

/** Returns a statechart's current state as a dotted path, or an empty string if the chart does not exist. */
export function chartStatePath(world: World, id: string): string {
  const chart = world.charts[id];
  return chart === undefined ? '' : toStatePath(chart.value);
}
