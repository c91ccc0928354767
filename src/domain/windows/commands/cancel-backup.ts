import { judge, must, nameOnly, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { nodeNamed } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { runningJobs } from '../computers.ts';
import { failJob } from '../failed-jobs.ts';
import type { Job } from '../world.ts';
import { runningNode } from './computer-checks.ts';

export interface CancelBackup {
  readonly type: 'cancelBackup';
  readonly node: string;
}

function runningBackup(world: World, name: string): Job | undefined {
  const node = nodeNamed(world, name);
  if (node === undefined) return undefined;
  return runningJobs(world, node).find(({ jobKind }) => jobKind === 'backUpNode');
}

/** Ends a backup before its time: what was written so far is worth nothing. */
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
