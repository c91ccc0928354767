import { assertDefined, rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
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
}

function runningBackup(world: World, name: string): Job | undefined {
  const node = findNodeByName(world, name);
  if (node === undefined) return undefined;
  return runningJobs(world, node).find(({ jobKind }) =>
    ['backUpNode', 'backUpStores', 'restoreStore'].includes(jobKind),
  );
}

/** Cancels a running backup or store restore. The data written so far is unusable. */
export const cancelBackup: CommandSpec<CancelBackup> = {
  type: 'cancelBackup',
  schema: () => singleNameCommandSchema('node'),
  place: 'Backup ▸ Backup Progress ▸ Cancel',
  query: (world, { node }) =>
    runChecks([
      () => checkNodeRunning(world, node),
      () => rejectIf(runningBackup(world, node) === undefined, 'backup.noneRunning', { node }),
    ]),
  execute: (tx, { node }) => failJob(tx, assertDefined(runningBackup(tx.world, node)), 'cancelled'),
};
