import { z } from 'zod/mini';
import { clusterServiceChartId, interfaceChartId } from '../../core/charts.ts';
import { runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { NodeId } from '../../core/ids.ts';
import { rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import { isWindowsRunning } from '../../windows/computers.ts';
import { canExchangeHeartbeats, listOperationalMemberIds } from '../connectivity.ts';
import { failOverOrphanedGroup, orphanedGroups } from '../groups/failover.ts';
import { checkClusterReachable, checkNodeIsMember, checkNodeState } from './cluster-checks.ts';
import { isSingleNodeCluster, nodeRemovalWarnings, removeLastNodeAndCluster } from './node-removal.ts';

export interface EvictNode {
  readonly type: 'evictNode';
  readonly node: string;
  /** Whether a running node can be evicted (CM-61). Cluster Administrator requires a stopped one (U-16). */
  readonly evenIfActive?: boolean;
}

function removeNodeReferences(tx: Tx, id: NodeId): void {
  for (const network of rows(tx.world, 'network')) tx.setChart(interfaceChartId(id, network.id), null);
  for (const resource of rows(tx.world, 'resource')) {
    tx.patch('resource', resource.id, {
      possibleOwners: resource.possibleOwners.filter((owner) => owner !== id),
    });
  }
  for (const group of rows(tx.world, 'group')) {
    tx.patch('group', group.id, { preferredOwners: group.preferredOwners.filter((owner) => owner !== id) });
  }
  for (const group of orphanedGroups(tx.world)) failOverOrphanedGroup(tx, group); // G-7
}

/** Whether the node can be notified of its eviction and cleaned up immediately (N-28). */
function canBeNotified(world: World, id: NodeId): boolean {
  return (
    isWindowsRunning(world, id) &&
    listOperationalMemberIds(world).some(
      (member) => member === id || canExchangeHeartbeats(world, member, id),
    )
  );
}

/**
 * Evicts a node (N-28, N-29). Evicting the last node deletes the cluster. A node can
 * rejoin only through Add Nodes, with a new ID (N-31).
 */
export const evictNode: CommandSpec<EvictNode> = {
  type: 'evictNode',
  writesDatabase: true,
  schema: () =>
    z.strictObject({ node: z.string().check(z.minLength(1)), evenIfActive: z.optional(z.boolean()) }),
  prompt: 'cluster node <node> /evict',
  query(world, { node, evenIfActive = false }) {
    const result = runChecks([
      () => checkClusterReachable(world),
      () => checkNodeIsMember(world, node),
      () =>
        evenIfActive || isSingleNodeCluster(world)
          ? null
          : checkNodeState(world, node, ['Down'], 'node.notDown'),
    ]);
    return result.ok
      ? { ...result, warnings: nodeRemovalWarnings(world, node, isSingleNodeCluster(world)) }
      : result;
  },
  execute(tx, { node }) {
    const { id, name, lacksConfiguration, clusterDatabase } = getNodeByName(tx.world, node);
    const lacks = lacksConfiguration === true;
    const last = isSingleNodeCluster(tx.world) && listOperationalMemberIds(tx.world).includes(id);
    tx.patch('node', id, {
      clusterMember: false,
      nodeNumber: null,
      paused: false,
      staleConfiguration: !canBeNotified(tx.world, id) && !lacks, // N-28
      ...(clusterDatabase === undefined ? {} : { clusterDatabase: undefined }),
      ...(lacks ? { lacksConfiguration: false } : {}),
    });
    tx.ask(clusterServiceChartId(id), { type: 'EVICTED' });
    if (last) return removeLastNodeAndCluster(tx, id);
    removeNodeReferences(tx, id);
    tx.emit('node.evicted', id, { node: name });
  },
};
