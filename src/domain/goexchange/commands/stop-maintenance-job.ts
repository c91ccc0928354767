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

/** Cancels the run of a node in good order: the work of its phase is lost, its stores are mounted [SIM]. */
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
