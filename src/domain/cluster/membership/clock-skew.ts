import type { NodeId } from '../../core/ids.ts';
import type { World } from '../../core/world.ts';
import { clockOffset, MAX_KERBEROS_SKEW_MS } from '../../windows/clock.ts';
import { listOperationalMemberIds } from '../connectivity.ts';

/**
 * Whether the computer's clock differs so much from an operational member's that Kerberos authentication
 * would fail (F-31).
 */
export function clockSkewPreventsJoin(world: World, id: NodeId): boolean {
  const own = world.entities.node[id];
  if (own === undefined) return false;
  return listOperationalMemberIds(world).some((other) => {
    const node = world.entities.node[other];
    return (
      other !== id &&
      node !== undefined &&
      Math.abs(clockOffset(node) - clockOffset(own)) > MAX_KERBEROS_SKEW_MS
    );
  });
}
