import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { sameName } from '../../core/tables.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import { patchAgent } from '../agent-changes.ts';
import { findActiveMaintenanceRun } from '../agents.ts';
import { setJobSchedule } from '../schedules.ts';
import {
  checkMaintenanceJobExists,
  type MaintenanceJobRefFields,
  maintenanceJobRefSchemaFields,
} from './agent-checks.ts';

export interface DeleteMaintenanceJob extends MaintenanceJobRefFields {
  readonly type: 'deleteMaintenanceJob';
}

/** Deletes a job and its schedule. Its reports remain in the history. */
export const deleteMaintenanceJob: CommandSpec<DeleteMaintenanceJob> = {
  type: 'deleteMaintenanceJob',
  schema: () => z.strictObject(maintenanceJobRefSchemaFields),
  query: (world, { node, job }) =>
    runChecks([
      () => checkMaintenanceJobExists(world, { node, job }),
      () =>
        rejectIf(
          sameName(findActiveMaintenanceRun(getNodeByName(world, node))?.job ?? '', job),
          'goexchange.busy',
          {
            node,
            job,
          },
        ),
    ]),
  execute(tx, { node, job }) {
    const { id } = getNodeByName(tx.world, node);
    setJobSchedule(tx, id, job, undefined);
    patchAgent(tx, id, ({ jobs }) => ({ jobs: jobs.filter(({ name }) => !sameName(name, job)) }));
  },
};
