import { clusterServiceChartId } from '../../core/charts.ts';
import type { NodeId } from '../../core/ids.ts';
import type { Reason } from '../../core/reasons.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import { destroyCluster } from '../cluster-setup.ts';
import { listClusterNodes } from '../members.ts';

/** Whether only one node remains. Removing it deletes the cluster (N-32). */
export function isSingleNodeCluster(world: World): boolean {
  return listClusterNodes(world).length === 1;
}

/**
 * Warns if removing the node would delete the cluster or leave Exchange installed on the node (N-32, N-33).
 */
export function nodeRemovalWarnings(world: World, name: string, deletesCluster: boolean): readonly Reason[] {
  const node = getNodeByName(world, name);
  const cluster = world.cluster?.name ?? '';
  return [
    ...(deletesCluster ? [{ reason: 'cluster.lastNode' as const, params: { node: name, cluster } }] : []),
    ...(node.exchange == null ? [] : [{ reason: 'exchange.leftBehind' as const, params: { node: name } }]),
  ];
}

/** Deletes the cluster along with its last node. The cluster disks become ordinary disks (N-32). */
export function removeLastNodeAndCluster(tx: Tx, id: NodeId): void {
  const { name } = tx.get('node', id);
  const cluster = tx.world.cluster?.name ?? '';
  destroyCluster(tx);
  tx.emit('node.evicted', id, { node: name });
  tx.emit('cluster.removed', id, { cluster, node: name });
}

/**
 * Deletes a stopped cluster that node `id` has left. Members that were not cleaned up keep a stale
 * configuration (N-28), because only one cluster is modeled [SIM].
 */
export function dissolveStoppedCluster(tx: Tx, id: NodeId): void {
  for (const { lacksConfiguration, clusterDatabase: _database, ...node } of listClusterNodes(tx.world)) {
    tx.put('node', node.id, {
      ...node,
      clusterMember: false,
      nodeNumber: null,
      paused: false,
      startMode: 'normal',
      staleConfiguration: lacksConfiguration !== true,
    });
    tx.ask(clusterServiceChartId(node.id), { type: 'STOP' });
  }
  removeLastNodeAndCluster(tx, id);
}
