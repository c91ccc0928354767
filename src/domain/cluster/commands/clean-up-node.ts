import { judge, nameOnly, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { runningNode, theNode } from '../../windows/commands/computer-checks.ts';
import { nodeState } from '../states.ts';
import { isLastMember, removalWarnings, removeWithCluster } from './node-removal.ts';

/** Clears an evicted node's leftover cluster configuration (N-28). */
export interface CleanUpNode {
  readonly type: 'cleanUpNode';
  readonly node: string;
}

/**
 * A member can be cleaned up only if it is the last node and is down. This is the way to remove a cluster
 * that can no longer form and therefore cannot evict the node.
 */
function memberRefusal(world: World, name: string): Refusal {
  const { id } = theNode(world, name);
  return (
    refuseIf(!isLastMember(world), 'cluster.stillHasNodes', { node: name }) ??
    refuseIf(nodeState(world, id) !== 'Down', 'node.notDown', { node: name })
  );
}

/**
 * Clears the cluster configuration from an evicted node, or from the last node of a stopped cluster (N-28,
 * N-32).
 */
export const cleanUpNode: CommandSpec<CleanUpNode> = {
  type: 'cleanUpNode',
  schema: () => nameOnly('node'),
  place: 'Command Prompt',
  prompt: 'cluster node <node> /forcecleanup',
  query(world, { node }) {
    const verdict = judge([
      () => runningNode(world, node),
      () => (theNode(world, node).clusterMember ? memberRefusal(world, node) : null),
      () => {
        const { clusterMember, staleConfiguration } = theNode(world, node);
        return refuseIf(!clusterMember && !staleConfiguration, 'node.nothingToCleanUp', { node });
      },
    ]);
    const isMember = verdict.ok && theNode(world, node).clusterMember;
    return isMember ? { ...verdict, warnings: removalWarnings(world, node) } : verdict;
  },
  execute(tx, { node }) {
    const { id, clusterMember } = theNode(tx.world, node);
    tx.patch('node', id, { staleConfiguration: false });
    if (!clusterMember) return;
    tx.patch('node', id, { clusterMember: false, nodeNumber: null, paused: false });
    tx.ask(`clussvc:${id}`, { type: 'EVICTED' });
    removeWithCluster(tx, id);
  },
};
