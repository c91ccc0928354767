import { z } from 'zod/mini';
import { judge, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { theNode } from '../../windows/commands/computer-checks.ts';
import { putPlan } from '../plans.ts';
import { type JobFields, jobFields, knownJob, theJob } from './agent-checks.ts';

export interface UnplanMaintenanceJob extends JobFields {
  readonly type: 'unplanMaintenanceJob';
}

/** Removes a job's schedule. A run in progress continues. */
export const unplanMaintenanceJob: CommandSpec<UnplanMaintenanceJob> = {
  type: 'unplanMaintenanceJob',
  schema: () => z.strictObject(jobFields),
  place: 'GOexchange ▸ job ▸ Remove from Schedule',
  query: (world, command) =>
    judge([
      () => knownJob(world, command),
      () =>
        refuseIf(theJob(world, command).plan === undefined, 'goexchange.notPlanned', { job: command.job }),
    ]),
  execute: (tx, { node, job }) => putPlan(tx, theNode(tx.world, node).id, job, undefined),
};
