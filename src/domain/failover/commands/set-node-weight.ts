import { z } from 'zod/mini';
import { checkClusterReachable, checkNodeIsMember } from '../../cluster/commands/cluster-checks.ts';
import { getDynamicQuorum, patchDynamicQuorum } from '../../cluster/dynamic-quorum/state.ts';
import { runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { NodeId } from '../../core/ids.ts';
import { sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { listClusterNodes } from '../../windows/computers.ts';
import type { ComputerNode } from '../../windows/world.ts';
import { checkVoterChange } from './quorum-checks.ts';

export interface SetNodeWeight {
  readonly type: 'setNodeWeight';
  readonly node: string;
  readonly weight: 0 | 1;
}

/** Lists the nodes that would have a weight after the command. */
function listNodesWithWeight(world: World, command: SetNodeWeight, weight: 0 | 1): readonly NodeId[] {
  const { zeroWeightNodes } = getDynamicQuorum(world);
  const getWeight = ({ id, name }: ComputerNode) =>
    sameName(name, command.node) ? command.weight : Number(!zeroWeightNodes.includes(id));
  return listClusterNodes(world).flatMap((node) => (getWeight(node) === weight ? node.id : []));
}

/** Assigns or removes a node's vote (WS-5, WS-8). */
export const setNodeWeight: CommandSpec<SetNodeWeight> = {
  type: 'setNodeWeight',
  generation: 'current',
  writesDatabase: true,
  prompt: '(Get-ClusterNode <node>).NodeWeight = <weight>',
  schema: () => z.strictObject({ node: z.string(), weight: z.literal([0, 1]) }),
  query: (world, command) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkNodeIsMember(world, command.node),
      () => checkVoterChange(world, { weightedNodes: listNodesWithWeight(world, command, 1) }),
    ]),
  execute: (tx, command) =>
    patchDynamicQuorum(tx, { zeroWeightNodes: listNodesWithWeight(tx.world, command, 0) }),
};
