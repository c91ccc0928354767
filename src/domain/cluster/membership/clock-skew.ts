import type { NodeId } from '../../core/ids.ts';
import type { World } from '../../core/world.ts';
import { clockOffset, kerberosSkewMs } from '../../windows/clock.ts';
import { servingMembers } from '../connectivity.ts';

/** The clock of a computer is too far from that of a node that serves: each would turn the other's tickets down (F-31). */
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
