import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findNodeByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { checkNodeRunning } from '../../windows/commands/computer-checks.ts';
import { runningJobs } from '../../windows/computers.ts';
import { failJob } from '../../windows/failed-jobs.ts';
import type { Job } from '../../windows/world.ts';

export interface CancelBackup {
  readonly type: 'cancelBackup';
  readonly node: string;
  /** The ID of the job, if several are running. Defaults to the oldest. */
  readonly job?: string;
}

function runningBackup(world: World, { node: name, job }: CancelBackup): Job | undefined {
  const node = findNodeByName(world, name);
  if (node === undefined) return undefined;
  return runningJobs(world, node).find(
    ({ id, jobKind }) =>
      id === (job ?? id) && ['backUpNode', 'backUpStores', 'restoreStore'].includes(jobKind),
  );
}

/** Cancels a running backup or store restore. The data written so far is unusable. */
export const cancelBackup: CommandSpec<CancelBackup> = {
  type: 'cancelBackup',
  schema: () => z.strictObject({ node: z.string().check(z.minLength(1)), job: z.optional(z.string()) }),
  query: (world, command) =>
    runChecks([
      () => checkNodeRunning(world, command.node),
      () =>
        rejectIf(runningBackup(world, command) === undefined, 'backup.noneRunning', { node: command.node }),
    ]),
  execute: (tx, command) => failJob(tx, assertDefined(runningBackup(tx.world, command)), 'cancelled'),
};
