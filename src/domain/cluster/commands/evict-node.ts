import { judge, nameOnly } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { NodeId } from '../../core/ids.ts';
import { rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { theNode } from '../../windows/commands/computer-checks.ts';
import { isRunning } from '../../windows/computers.ts';
import { canHear, servingMembers } from '../connectivity.ts';
import { orphanedGroups, takeOverGroup } from '../groups/failover.ts';
import { interfaceChart } from '../states.ts';
import { clusterAnswers, memberNode, nodeIn } from './cluster-checks.ts';
import { isLastMember, removalWarnings, removeWithCluster } from './node-removal.ts';

export interface EvictNode {
  readonly type: 'evictNode';
  readonly node: string;
}

function forgetNode(tx: Tx, id: NodeId): void {
  for (const network of rows(tx.world, 'network')) tx.setChart(interfaceChart(id, network.id), null);
  for (const resource of rows(tx.world, 'resource')) {
    tx.patch('resource', resource.id, {
      possibleOwners: resource.possibleOwners.filter((owner) => owner !== id),
    });
  }
  for (const group of rows(tx.world, 'group')) {
    tx.patch('group', group.id, { preferredOwners: group.preferredOwners.filter((owner) => owner !== id) });
  }
  for (const group of orphanedGroups(tx.world)) takeOverGroup(tx, group); // G-7
}

/** Whether the node can be notified of its eviction and cleaned up immediately (N-28). */
function isTold(world: World, id: NodeId): boolean {
  return (
    isRunning(world, id) &&
    servingMembers(world).some((member) => member === id || canHear(world, member, id))
  );
}

/**
 * Removes the node from the cluster database (N-28, N-29, U-16). It can rejoin only through Add Nodes, with a
 * new ID (N-31).
 */
export const evictNode: CommandSpec<EvictNode> = {
  type: 'evictNode',
  writesDatabase: true,
  schema: () => nameOnly('node'),
  place: 'Cluster Administrator ▸ node ▸ Evict Node',
  prompt: 'cluster node <node> /evict',
  query(world, { node }) {
    const verdict = judge([
      () => clusterAnswers(world),
      () => memberNode(world, node),
      () => (isLastMember(world) ? null : nodeIn(world, node, ['Down'], 'node.notDown')),
    ]);
    return verdict.ok ? { ...verdict, warnings: removalWarnings(world, node) } : verdict;
  },
  execute(tx, { node }) {
    const { id, name, lacksConfiguration } = theNode(tx.world, node);
    const lacks = lacksConfiguration === true;
    const last = isLastMember(tx.world) && servingMembers(tx.world).includes(id);
    tx.patch('node', id, {
      clusterMember: false,
      nodeNumber: null,
      paused: false,
      staleConfiguration: !isTold(tx.world, id) && !lacks, // N-28
      ...(lacks ? { lacksConfiguration: false } : {}),
    });
    tx.ask(`clussvc:${id}`, { type: 'EVICTED' });
    if (last) return removeWithCluster(tx, id);
    forgetNode(tx, id);
    tx.emit('node.evicted', id, { node: name });
  },
};
