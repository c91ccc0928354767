import { z } from 'zod/mini';
import { judge, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { sameName } from '../../core/tables.ts';
import { theNode } from '../../windows/commands/computer-checks.ts';
import { patchAgent } from '../agent-changes.ts';
import { runningMaintenance } from '../agents.ts';
import { putPlan } from '../plans.ts';
import { type JobFields, jobFields, knownJob } from './agent-checks.ts';

export interface DeleteMaintenanceJob extends JobFields {
  readonly type: 'deleteMaintenanceJob';
}

/** Deletes a job and its schedule. Its reports remain in the history. */
export const deleteMaintenanceJob: CommandSpec<DeleteMaintenanceJob> = {
  type: 'deleteMaintenanceJob',
  schema: () => z.strictObject(jobFields),
  place: 'GOexchange ▸ job ▸ Delete',
  query: (world, { node, job }) =>
    judge([
      () => knownJob(world, { node, job }),
      () =>
        refuseIf(sameName(runningMaintenance(theNode(world, node))?.job ?? '', job), 'goexchange.busy', {
          node,
          job,
        }),
    ]),
  execute(tx, { node, job }) {
    const { id } = theNode(tx.world, node);
    putPlan(tx, id, job, undefined);
    patchAgent(tx, id, ({ jobs }) => ({ jobs: jobs.filter(({ name }) => !sameName(name, job)) }));
  },
};
