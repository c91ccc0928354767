import { z } from 'zod/mini';
import { listClusterNodes } from '../../cluster/members.ts';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';

export interface RestartIis {
  readonly type: 'restartIis';
  readonly node: string;
}

/** Restarts IIS, which ends a hung Web service (J-27). On a cluster node, the Cluster service manages IIS (E-6). */
export const restartIis: CommandSpec<RestartIis> = {
  type: 'restartIis',
  schema: () => z.strictObject({ node: z.string() }),
  prompt: 'iisreset',
  query: (world, { node }) =>
    runChecks([
      () => checkNodeRunning(world, node),
      () =>
        rejectIf(listClusterNodes(world).includes(getNodeByName(world, node)), 'protocol.iisClustered', {
          node,
        }),
    ]),
  execute(tx, { node }) {
    const { id, name, webHung } = getNodeByName(tx.world, node);
    if (webHung === true) tx.patch('node', id, { webHung: false });
    tx.emit('iis.restarted', id, { node: name });
  },
};
