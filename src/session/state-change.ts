import type { World } from '#domain';
import { canonical } from '#kernel';

/**
 * Whether a statechart's state, the NLB phase or an NLB host's state differs between two worlds. Changes to a
 * statechart's context do not count.
 */
export function hasStateChanged(before: World, after: World): boolean {
  if (before.charts === after.charts && before.nlb === after.nlb) return false;
  return serializeStates(before) !== serializeStates(after);
}

function serializeStates({ charts, nlb }: World): string {
  return canonical({
    charts: Object.fromEntries(Object.entries(charts).map(([id, { value }]) => [id, value])),
    nlb: nlb === undefined ? null : [nlb.phase, nlb.hosts.map(({ node, state }) => [node, state])],
  });
}
