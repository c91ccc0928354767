import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { deleteNlbHost } from './delete-nlb-host.ts';
import { getNlbCluster } from './nlb-support.ts';

export interface DeleteNlbCluster {
  readonly type: 'deleteNlbCluster';
}

/** Deletes the NLB cluster by removing all of its hosts. */
export const deleteNlbCluster: CommandSpec<DeleteNlbCluster> = {
  type: 'deleteNlbCluster',
  schema: () => z.strictObject({}),
  query: (world) => runChecks([() => rejectIf(world.nlb === undefined, 'nlb.none')]),
  execute(tx) {
    for (const { node } of getNlbCluster(tx.world).hosts)
      deleteNlbHost.execute(tx, { type: 'deleteNlbHost', node: tx.get('node', node).name });
  },
};
