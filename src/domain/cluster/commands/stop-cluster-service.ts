import { chartPath } from '../../core/charts.ts';
import { judge, nameOnly, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { runningNode, theNode } from '../../windows/commands/computer-checks.ts';
import { memberNode } from './cluster-checks.ts';

export interface StopClusterService {
  readonly type: 'stopClusterService';
  readonly node: string;
}

/** Stops the Cluster service cleanly after moving the node's groups (N-20). */
export const stopClusterService: CommandSpec<StopClusterService> = {
  type: 'stopClusterService',
  schema: () => nameOnly('node'),
  place: 'Cluster Administrator ▸ node ▸ Stop Cluster Service',
  prompt: 'net stop clussvc',
  query: (world, { node }) =>
    judge([
      () => memberNode(world, node),
      () => runningNode(world, node),
      () =>
        // Stopping a service that is waiting to restart is allowed, and cancels the restart.
        refuseIf(
          chartPath(world, `clussvc:${theNode(world, node).id}`) === 'stopped',
          'node.serviceNotRunning',
          { node },
        ),
    ]),
  execute(tx, { node }) {
    tx.ask(`clussvc:${theNode(tx.world, node).id}`, { type: 'STOP' });
  },
};
