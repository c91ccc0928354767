import { z } from 'zod/mini';
import type { CommandSpec } from '../../core/command-spec.ts';
import { theNode } from '../../windows/commands/computer-checks.ts';
import { beginMaintenance } from '../runs.ts';
import { idleAgent, type JobFields, jobFields, jobWarnings, knownJob, theJob } from './agent-checks.ts';

export interface RunMaintenanceJob extends JobFields {
  readonly type: 'runMaintenanceJob';
}

/**
 * Starts a job immediately, with no user notification or time limit. The job verifies its prerequisites in
 * its own check phase (GX-26).
 */
export const runMaintenanceJob: CommandSpec<RunMaintenanceJob> = {
  type: 'runMaintenanceJob',
  schema: () => z.strictObject(jobFields),
  place: 'GOexchange ▸ job ▸ Run Now',
  query: (world, command) =>
    knownJob(world, command) ??
    idleAgent(world, command.node) ?? { ok: true, warnings: jobWarnings(world, command) },
  execute: (tx, command) => beginMaintenance(tx, theNode(tx.world, command.node), theJob(tx.world, command)),
};
