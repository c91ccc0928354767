import type { NodeId } from '../../core/ids.ts';
import type { World } from '../../core/world.ts';
import { clockOffset, kerberosSkewMs } from '../../windows/clock.ts';
import { servingMembers } from '../connectivity.ts';

/**
 * Whether the computer's clock differs so much from an operational member's that Kerberos authentication
 * would fail (F-31).
 */
export function clockBarsJoin(world: World, id: NodeId): boolean {
  const own = world.entities.node[id];
  if (own === undefined) return false;
  return servingMembers(world).some((other) => {
    const node = world.entities.node[other];
    return (
      other !== id && node !== undefined && Math.abs(clockOffset(node) - clockOffset(own)) > kerberosSkewMs
    );
  });
}
