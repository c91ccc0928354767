import { clusterServiceChartId } from '../../core/charts.ts';
import { runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { ERROR_SUCCESS } from '../../core/protocol.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import {
  checkClusterReachable,
  checkNodeIsMember,
  checkNodeNotStopping,
  checkNodeState,
} from './cluster-checks.ts';

export interface PauseNode {
  readonly type: 'pauseNode';
  readonly node: string;
}

/** Pauses a node. It remains a member, but groups cannot move to it (N-3, N-6 to N-9). */
export const pauseNode: CommandSpec<PauseNode> = {
  type: 'pauseNode',
  schema: () => singleNameCommandSchema('node'),
  prompt: 'cluster node <node> /pause',
  query: (world, { node }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkNodeIsMember(world, node),
      () => checkNodeNotStopping(world, node),
      () => checkNodeState(world, node, ['Up', 'Paused'], 'node.notUp'),
      () => checkNodeState(world, node, ['Up'], 'node.alreadyPaused'),
    ]),
  errorCodes: { 'node.notUp': 5050, 'node.alreadyPaused': ERROR_SUCCESS },
  execute(tx, { node }) {
    const { id } = getNodeByName(tx.world, node);
    tx.patch('node', id, { paused: true });
    tx.ask(clusterServiceChartId(id), { type: 'PAUSE' });
  },
};
