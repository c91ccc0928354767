import type { World } from '../core/world.ts';
import type { ComputerNode } from '../windows/world.ts';
import { listClusterNodes } from './members.ts';
import { isRunningAsClusterMember } from './states.ts';

/** Whether a cluster exists but none of its members is running the Cluster service. */
export function isClusterStopped(world: World): boolean {
  return (
    world.cluster !== null && !listClusterNodes(world).some(({ id }) => isRunningAsClusterMember(world, id))
  );
}

/**
 * Whether a new cluster can be created on the node even though one exists. The old cluster must be stopped,
 * and the node must be new, cleaned up or reinstalled (N-28, A-18).
 */
export function canReplaceCluster(world: World, node: ComputerNode | undefined): boolean {
  return (
    node !== undefined && (!node.clusterMember || node.lacksConfiguration === true) && isClusterStopped(world)
  );
}
