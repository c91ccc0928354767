import { z } from 'zod/mini';
import { goodName, judge, must, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { theNode } from '../../windows/commands/computer-checks.ts';
import { patchAgent } from '../agent-changes.ts';
import { designatedServer, maintenanceJobNamed, storesCalled } from '../agents.ts';
import { maintenanceScripts } from '../scripts.ts';
import type { MaintenanceScript, StoreName } from '../world.ts';
import { type JobFields, jobFields, runningAgent } from './agent-checks.ts';

export interface CreateMaintenanceJob extends JobFields {
  readonly type: 'createMaintenanceJob';
  readonly script: MaintenanceScript;
  /** The store to maintain. Defaults to all stores. */
  readonly only?: StoreName;
}

/**
 * Defines a job that applies a script to one or all stores on the designated EVS (GX-5). It does not start
 * the job.
 */
export const createMaintenanceJob: CommandSpec<CreateMaintenanceJob> = {
  type: 'createMaintenanceJob',
  schema: () =>
    z.strictObject({
      ...jobFields,
      script: z.enum(maintenanceScripts),
      only: z.optional(z.strictObject({ storageGroup: z.string(), store: z.string() })),
    }),
  place: 'GOexchange ▸ Jobs ▸ New Job',
  query: (world, { node, job, only }) =>
    judge([
      () => runningAgent(world, node),
      () => goodName(job, 40),
      () =>
        refuseIf(maintenanceJobNamed(theNode(world, node), job) !== undefined, 'goexchange.jobExists', {
          node,
          job,
        }),
      () => {
        if (only === undefined) return null;
        const computer = theNode(world, node);
        const found = storesCalled(designatedServer(world, computer), [only]);
        return refuseIf(found.length === 0, 'store.unknown', {
          server: must(computer.goexchange).evs,
          store: only.store,
        });
      },
    ]),
  execute(tx, { node, job, script, only }) {
    const made = { name: job, script, ...(only === undefined ? {} : { only }) };
    patchAgent(tx, theNode(tx.world, node).id, ({ jobs }) => ({ jobs: [...jobs, made] }));
  },
};
