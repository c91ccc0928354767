import { judge, nameOnly } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { theNode } from '../../windows/commands/computer-checks.ts';
import { clusterAnswers, memberNode, nodeIn } from './cluster-checks.ts';

export interface PauseNode {
  readonly type: 'pauseNode';
  readonly node: string;
}

/** Pauses a node. It remains a member, but groups cannot move to it (N-3, N-6 to N-9). */
export const pauseNode: CommandSpec<PauseNode> = {
  type: 'pauseNode',
  schema: () => nameOnly('node'),
  place: 'Cluster Administrator ▸ node ▸ Pause Node',
  prompt: 'cluster node <node> /pause',
  query: (world, { node }) =>
    judge([
      () => clusterAnswers(world),
      () => memberNode(world, node),
      () => nodeIn(world, node, ['Up'], 'node.notUp'),
    ]),
  execute(tx, { node }) {
    const { id } = theNode(tx.world, node);
    tx.patch('node', id, { paused: true });
    tx.ask(`clussvc:${id}`, { type: 'PAUSE' });
  },
};
