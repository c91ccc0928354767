import type { ClusterNetwork, ComputerNode, Nic, World } from '#domain';
import { findNicOnNetwork, listClusterNodes, rows } from '#domain/selectors';

/** The adapter that connects a node to a cluster network. */
export interface ClusterInterface {
  readonly node: ComputerNode;
  readonly network: ClusterNetwork;
  readonly nic: Nic;
}

/** Lists the cluster's network interfaces. Only a node's first adapter on each network counts (W-44). */
export function clusterInterfaces(world: World): readonly ClusterInterface[] {
  return rows(world, 'network').flatMap((network) =>
    listClusterNodes(world).flatMap((node) => {
      const nic = findNicOnNetwork(world, node.id, network);
      return nic === undefined ? [] : [{ node, network, nic }];
    }),
  );
}
