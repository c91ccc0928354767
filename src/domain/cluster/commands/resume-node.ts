import { clusterServiceChartId } from '../../core/charts.ts';
import { runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import {
  checkClusterReachable,
  checkNodeIsMember,
  checkNodeNotStopping,
  checkNodeState,
} from './cluster-checks.ts';

export interface ResumeNode {
  readonly type: 'resumeNode';
  readonly node: string;
}

/** Lets a paused node own groups again (N-9, N-13). */
export const resumeNode: CommandSpec<ResumeNode> = {
  type: 'resumeNode',
  schema: () => singleNameCommandSchema('node'),
  prompt: 'cluster node <node> /resume',
  query: (world, { node }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkNodeIsMember(world, node),
      () => checkNodeNotStopping(world, node),
      () => checkNodeState(world, node, ['Paused'], 'node.notPaused'),
    ]),
  execute(tx, { node }) {
    const { id } = getNodeByName(tx.world, node);
    tx.patch('node', id, { paused: false });
    tx.ask(clusterServiceChartId(id), { type: 'RESUME' });
  },
};
