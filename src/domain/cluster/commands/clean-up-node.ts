import { clusterServiceChartId } from '../../core/charts.ts';
import { type CheckResult, rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';
import type { ComputerNode } from '../../windows/world.ts';
import { listClusterNodes } from '../members.ts';
import { isRunningAsClusterMember } from '../states.ts';
import { isClusterStopped } from '../stopped-cluster.ts';
import { dissolveStoppedCluster, nodeRemovalWarnings } from './node-removal.ts';

/** Clears a node's cluster configuration without contacting the cluster (N-28). */
export interface CleanUpNode {
  readonly type: 'cleanUpNode';
  readonly node: string;
}

/** Whether no other member has a copy of the cluster configuration, so that the cluster cannot form again. */
function holdsLastConfiguration(world: World, { id, clusterMember }: ComputerNode): boolean {
  return (
    clusterMember &&
    listClusterNodes(world).every((other) => other.id === id || other.lacksConfiguration === true)
  );
}

/** Allows a member to be cleaned up only while the cluster is stopped and therefore cannot evict it. */
function checkCleanup(world: World, row: ComputerNode): CheckResult {
  const params = { node: row.name };
  if (!row.clusterMember) return rejectIf(!row.staleConfiguration, 'node.nothingToCleanUp', params);
  const isLast = holdsLastConfiguration(world, row);
  return (
    rejectIf(isLast && isRunningAsClusterMember(world, row.id), 'node.notDown', params) ??
    rejectIf(!isClusterStopped(world), 'cluster.stillHasNodes', params) ??
    rejectIf(!isLast && row.lacksConfiguration === true, 'node.nothingToCleanUp', params)
  );
}

/**
 * Clears the cluster configuration from an evicted node or a member of a stopped cluster (N-28). The other
 * members still list the node, and the cluster ceases to exist when the last of them is cleaned up (N-32).
 */
export const cleanUpNode: CommandSpec<CleanUpNode> = {
  type: 'cleanUpNode',
  schema: () => singleNameCommandSchema('node'),
  prompt: 'cluster node <node> /forcecleanup',
  query(world, { node }) {
    const result = runChecks([
      () => checkNodeRunning(world, node),
      () => checkCleanup(world, getNodeByName(world, node)),
    ]);
    if (!result.ok || !getNodeByName(world, node).clusterMember) return result;
    const isLast = holdsLastConfiguration(world, getNodeByName(world, node));
    return { ...result, warnings: nodeRemovalWarnings(world, node, isLast) };
  },
  execute(tx, { node }) {
    const row = getNodeByName(tx.world, node);
    tx.ask(clusterServiceChartId(row.id), { type: 'STOP' });
    if (!row.clusterMember) return tx.patch('node', row.id, { staleConfiguration: false });
    tx.patch('node', row.id, { lacksConfiguration: true, startMode: 'normal', clusterDatabase: undefined });
    if (holdsLastConfiguration(tx.world, row)) dissolveStoppedCluster(tx, row.id);
  },
};
