import { z } from 'zod/mini';
import { checkClusterReachable } from '../../cluster/commands/cluster-checks.ts';
import { canFindSponsor } from '../../cluster/membership/start-failures.ts';
import { isRunningAsClusterMember } from '../../cluster/states.ts';
import { clusterServiceChartId } from '../../core/charts.ts';
import { runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { listClusterNodes } from '../../windows/computers.ts';

export interface StopCluster {
  readonly type: 'stopCluster';
}

/** Stops all roles and the Cluster service on all members, without changing the votes (WS-45, WS-75). */
export const stopCluster: CommandSpec<StopCluster> = {
  type: 'stopCluster',
  generation: 'current',
  prompt: 'Stop-Cluster',
  schema: () => z.strictObject({}),
  query: (world) => runChecks([() => checkClusterReachable(world)]),
  execute(tx) {
    const { world } = tx;
    for (const { id } of listClusterNodes(world))
      if (isRunningAsClusterMember(world, id) || canFindSponsor(world, id))
        tx.ask(clusterServiceChartId(id), { type: 'CLUSTER_STOPPING' });
  },
};
