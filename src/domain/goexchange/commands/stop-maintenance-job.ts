import { rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import { findActiveMaintenanceRun } from '../agents.ts';
import { endMaintenance } from '../runs.ts';
import { checkAgentRunning } from './agent-checks.ts';

export interface StopMaintenanceJob {
  readonly type: 'stopMaintenanceJob';
  readonly node: string;
}

/**
 * Cancels a node's running job cleanly. Work in the current phase is discarded, and the stores are remounted
 * [SIM].
 */
export const stopMaintenanceJob: CommandSpec<StopMaintenanceJob> = {
  type: 'stopMaintenanceJob',
  schema: () => singleNameCommandSchema('node'),
  query: (world, { node }) =>
    runChecks([
      () => checkAgentRunning(world, node),
      () =>
        rejectIf(findActiveMaintenanceRun(getNodeByName(world, node)) === undefined, 'goexchange.idle', {
          node,
        }),
    ]),
  execute: (tx, { node }) => endMaintenance(tx, getNodeByName(tx.world, node).id, 'stopped'),
};
