import { chartStatePath, clusterServiceChartId } from '../../core/charts.ts';
import { rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';
import { checkNodeIsMember } from './cluster-checks.ts';

export interface StopClusterService {
  readonly type: 'stopClusterService';
  readonly node: string;
}

/** Stops the Cluster service cleanly after moving the node's groups (N-20). */
export const stopClusterService: CommandSpec<StopClusterService> = {
  type: 'stopClusterService',
  schema: () => singleNameCommandSchema('node'),
  prompt: 'net stop clussvc',
  query: (world, { node }) =>
    runChecks([
      () => checkNodeIsMember(world, node),
      () => checkNodeRunning(world, node),
      () =>
        // Stopping a service that is waiting to restart is allowed, and cancels the restart.
        rejectIf(
          chartStatePath(world, clusterServiceChartId(getNodeByName(world, node).id)) === 'stopped',
          'node.serviceNotRunning',
          { node },
        ),
    ]),
  execute(tx, { node }) {
    tx.ask(clusterServiceChartId(getNodeByName(tx.world, node).id), { type: 'STOP' });
  },
};
