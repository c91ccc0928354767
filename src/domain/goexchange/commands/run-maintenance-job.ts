import { z } from 'zod/mini';
import type { CommandSpec } from '../../core/command-spec.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import { beginMaintenance } from '../runs.ts';
import {
  checkAgentIdle,
  checkMaintenanceJobExists,
  getMaintenanceJob,
  type MaintenanceJobRefFields,
  maintenanceJobRefSchemaFields,
  maintenanceJobWarnings,
} from './agent-checks.ts';

export interface RunMaintenanceJob extends MaintenanceJobRefFields {
  readonly type: 'runMaintenanceJob';
}

/**
 * Starts a job immediately, with no user notification or time limit. The job verifies its prerequisites in
 * its own check phase (GX-26).
 */
export const runMaintenanceJob: CommandSpec<RunMaintenanceJob> = {
  type: 'runMaintenanceJob',
  schema: () => z.strictObject(maintenanceJobRefSchemaFields),
  query: (world, command) =>
    checkMaintenanceJobExists(world, command) ??
    checkAgentIdle(world, command.node) ?? { ok: true, warnings: maintenanceJobWarnings(world, command) },
  execute: (tx, command) =>
    beginMaintenance(tx, getNodeByName(tx.world, command.node), getMaintenanceJob(tx.world, command)),
};
