import { z } from 'zod/mini';
import { assertDefined, checkNameValid, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import { patchAgent } from '../agent-changes.ts';
import { findDesignatedEvs, findMaintenanceJobByName, findStoresByName } from '../agents.ts';
import { maintenanceScriptIds } from '../scripts.ts';
import type { MaintenanceScript, StoreName } from '../world.ts';
import {
  checkAgentRunning,
  type MaintenanceJobRefFields,
  maintenanceJobRefSchemaFields,
} from './agent-checks.ts';

export interface CreateMaintenanceJob extends MaintenanceJobRefFields {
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
      ...maintenanceJobRefSchemaFields,
      script: z.enum(maintenanceScriptIds),
      only: z.optional(z.strictObject({ storageGroup: z.string(), store: z.string() })),
    }),
  query: (world, { node, job, only }) =>
    runChecks([
      () => checkAgentRunning(world, node),
      () => checkNameValid(job, 40),
      () =>
        rejectIf(
          findMaintenanceJobByName(getNodeByName(world, node), job) !== undefined,
          'goexchange.jobExists',
          {
            node,
            job,
          },
        ),
      () => {
        if (only === undefined) return null;
        const computer = getNodeByName(world, node);
        const found = findStoresByName(findDesignatedEvs(world, computer), [only]);
        return rejectIf(found.length === 0, 'store.unknown', {
          server: assertDefined(computer.goexchange).evs,
          store: only.store,
        });
      },
    ]),
  execute(tx, { node, job, script, only }) {
    const created = { name: job, script, ...(only === undefined ? {} : { only }) };
    patchAgent(tx, getNodeByName(tx.world, node).id, ({ jobs }) => ({ jobs: [...jobs, created] }));
  },
};
