import { type CheckResult, rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';
import { nodeState } from '../states.ts';
import { isSingleNodeCluster, nodeRemovalWarnings, removeLastNodeAndCluster } from './node-removal.ts';

/** Clears an evicted node's leftover cluster configuration (N-28). */
export interface CleanUpNode {
  readonly type: 'cleanUpNode';
  readonly node: string;
}

/**
 * Allows a member to be cleaned up only if it is the last node and is down. This is the way to remove a
 * cluster that can no longer form and therefore cannot evict the node.
 */
function checkMemberCleanup(world: World, name: string): CheckResult {
  const { id } = getNodeByName(world, name);
  return (
    rejectIf(!isSingleNodeCluster(world), 'cluster.stillHasNodes', { node: name }) ??
    rejectIf(nodeState(world, id) !== 'Down', 'node.notDown', { node: name })
  );
}

/**
 * Clears the cluster configuration from an evicted node, or from the last node of a stopped cluster (N-28,
 * N-32).
 */
export const cleanUpNode: CommandSpec<CleanUpNode> = {
  type: 'cleanUpNode',
  schema: () => singleNameCommandSchema('node'),
  place: 'Command Prompt',
  prompt: 'cluster node <node> /forcecleanup',
  query(world, { node }) {
    const verdict = runChecks([
      () => checkNodeRunning(world, node),
      () => (getNodeByName(world, node).clusterMember ? checkMemberCleanup(world, node) : null),
      () => {
        const { clusterMember, staleConfiguration } = getNodeByName(world, node);
        return rejectIf(!clusterMember && !staleConfiguration, 'node.nothingToCleanUp', { node });
      },
    ]);
    const isMember = verdict.ok && getNodeByName(world, node).clusterMember;
    return isMember ? { ...verdict, warnings: nodeRemovalWarnings(world, node) } : verdict;
  },
  execute(tx, { node }) {
    const { id, clusterMember } = getNodeByName(tx.world, node);
    tx.patch('node', id, { staleConfiguration: false });
    if (!clusterMember) return;
    tx.patch('node', id, { clusterMember: false, nodeNumber: null, paused: false });
    tx.ask(`clussvc:${id}`, { type: 'EVICTED' });
    removeLastNodeAndCluster(tx, id);
  },
};
