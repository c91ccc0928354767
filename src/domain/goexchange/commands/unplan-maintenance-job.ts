import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import { setJobSchedule } from '../schedules.ts';
import {
  checkMaintenanceJobExists,
  getMaintenanceJob,
  type MaintenanceJobRefFields,
  maintenanceJobRefSchemaFields,
} from './agent-checks.ts';

export interface UnplanMaintenanceJob extends MaintenanceJobRefFields {
  readonly type: 'unplanMaintenanceJob';
}

/** Removes a job's schedule. A run in progress continues. */
export const unplanMaintenanceJob: CommandSpec<UnplanMaintenanceJob> = {
  type: 'unplanMaintenanceJob',
  schema: () => z.strictObject(maintenanceJobRefSchemaFields),
  query: (world, command) =>
    runChecks([
      () => checkMaintenanceJobExists(world, command),
      () =>
        rejectIf(getMaintenanceJob(world, command).plan === undefined, 'goexchange.notPlanned', {
          job: command.job,
        }),
    ]),
  execute: (tx, { node, job }) => setJobSchedule(tx, getNodeByName(tx.world, node).id, job, undefined),
};
