import { judge, nameOnly } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { theNode } from '../../windows/commands/computer-checks.ts';
import { clusterAnswers, memberNode, nodeIn } from './cluster-checks.ts';

export interface ResumeNode {
  readonly type: 'resumeNode';
  readonly node: string;
}

/** Lets a paused node own groups again (N-9, N-13). */
export const resumeNode: CommandSpec<ResumeNode> = {
  type: 'resumeNode',
  schema: () => nameOnly('node'),
  place: 'Cluster Administrator ▸ node ▸ Resume Node',
  prompt: 'cluster node <node> /resume',
  query: (world, { node }) =>
    judge([
      () => clusterAnswers(world),
      () => memberNode(world, node),
      () => nodeIn(world, node, ['Paused'], 'node.notPaused'),
    ]),
  execute(tx, { node }) {
    const { id } = theNode(tx.world, node);
    tx.patch('node', id, { paused: false });
    tx.ask(`clussvc:${id}`, { type: 'RESUME' });
  },
};
