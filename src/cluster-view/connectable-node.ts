import type { ComputerNode, World } from '#domain';
import { isRunningAsClusterMember, isWindowsRunning, listClusterNodes } from '#domain/selectors';

/** Returns a node that Cluster Administrator can connect to, which must be a running member (C-12). */
export function findConnectableNode(world: World): ComputerNode | undefined {
  return listClusterNodes(world).find(
    ({ id }) => isWindowsRunning(world, id) && isRunningAsClusterMember(world, id),
  );
}
