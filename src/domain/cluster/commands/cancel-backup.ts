import { judge, must, nameOnly, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { nodeNamed } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { runningNode } from '../../windows/commands/computer-checks.ts';
import { runningJobs } from '../../windows/computers.ts';
import { failJob } from '../../windows/failed-jobs.ts';
import type { Job } from '../../windows/world.ts';

export interface CancelBackup {
  readonly type: 'cancelBackup';
  readonly node: string;
}

function runningBackup(world: World, name: string): Job | undefined {
  const node = nodeNamed(world, name);
  if (node === undefined) return undefined;
  return runningJobs(world, node).find(({ jobKind }) => jobKind === 'backUpNode');
}

/** Cancels a running backup and discards the data written so far. */
export const cancelBackup: CommandSpec<CancelBackup> = {
  type: 'cancelBackup',
  schema: () => nameOnly('node'),
  place: 'Backup ▸ Backup Progress ▸ Cancel',
  query: (world, { node }) =>
    judge([
      () => runningNode(world, node),
      () => refuseIf(runningBackup(world, node) === undefined, 'backup.noneRunning', { node }),
    ]),
  execute: (tx, { node }) => failJob(tx, must(runningBackup(tx.world, node)), 'cancelled'),
};
