import type { World } from '#domain';
import { serializeCanonical } from '#kernel';

/** Whether a statechart's state differs between two worlds. Changes to a statechart's context do not count. */
export function hasStateChanged(before: World, after: World): boolean {
  return before.charts !== after.charts && serializeStates(before) !== serializeStates(after);
}

function serializeStates({ charts }: World): string {
  return serializeCanonical(Object.fromEntries(Object.entries(charts).map(([id, { value }]) => [id, value])));
}
