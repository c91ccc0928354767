import { checkNodeIsMember } from '../../cluster/commands/cluster-checks.ts';
import { hasUnreachableMembers, listOperationalMemberIds } from '../../cluster/connectivity.ts';
import { getVoteInputs, keepsQuorum } from '../../cluster/dynamic-quorum/majority.ts';
import { chartStatePath, clusterServiceChartId } from '../../core/charts.ts';
import { rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { NodeId } from '../../core/ids.ts';
import type { World } from '../../core/world.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';

export interface StopClusterNode {
  readonly type: 'stopClusterNode';
  readonly node: string;
}

function wouldLoseQuorum(world: World, node: NodeId): boolean {
  const staying = listOperationalMemberIds(world).filter(
    (member) => chartStatePath(world, clusterServiceChartId(member)) !== 'stopping',
  );
  const remaining = staying.filter((member) => member !== node);
  return staying.includes(node) && !keepsQuorum(world, getVoteInputs(world, remaining));
}

/** Moves a node's roles and stops its Cluster service, unless the cluster would lose quorum (WS-45, WS-65). */
export const stopClusterNode: CommandSpec<StopClusterNode> = {
  type: 'stopClusterNode',
  generation: 'current',
  prompt: 'Stop-ClusterNode <node>',
  schema: () => singleNameCommandSchema('node'),
  query: (world, { node }) =>
    runChecks([
      () => checkNodeIsMember(world, node),
      () => checkNodeRunning(world, node),
      () =>
        rejectIf(
          wouldLoseQuorum(world, getNodeByName(world, node).id),
          hasUnreachableMembers(world) ? 'quorum.undecided' : 'quorum.needsNode',
          { node },
        ),
    ]),
  execute: (tx, { node }) =>
    tx.ask(clusterServiceChartId(getNodeByName(tx.world, node).id), { type: 'STOP' }),
};
