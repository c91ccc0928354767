import { judge, nameOnly, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { theNode } from '../../windows/commands/computer-checks.ts';
import { runningMaintenance } from '../agents.ts';
import { endMaintenance } from '../runs.ts';
import { runningAgent } from './agent-checks.ts';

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
  schema: () => nameOnly('node'),
  place: 'GOexchange ▸ server ▸ Stop Job',
  query: (world, { node }) =>
    judge([
      () => runningAgent(world, node),
      () => refuseIf(runningMaintenance(theNode(world, node)) === undefined, 'goexchange.idle', { node }),
    ]),
  execute: (tx, { node }) => endMaintenance(tx, theNode(tx.world, node).id, 'stopped'),
};
