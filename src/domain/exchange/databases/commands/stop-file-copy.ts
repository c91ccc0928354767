import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../../core/checks.ts';
import type { CommandSpec } from '../../../core/command-spec.ts';
import type { World } from '../../../core/world.ts';
import { checkNodeRunning, getNodeByName } from '../../../windows/commands/computer-checks.ts';
import { failJob } from '../../../windows/failed-jobs.ts';
import { listRunningCopies } from '../file-copies.ts';

export interface StopFileCopy {
  readonly type: 'stopFileCopy';
  readonly node: string;
  /** Selects the copies that began at this time. By default, all of the computer's copies stop. */
  readonly startedAt?: number;
}

const listSelectedCopies = (world: World, { node, startedAt }: StopFileCopy) =>
  listRunningCopies(world).filter(
    (job) => job.node === getNodeByName(world, node).id && job.startedAt === (startedAt ?? job.startedAt),
  );

/** Stops a copy or move. The files that have arrived stay at the destination. */
export const stopFileCopy: CommandSpec<StopFileCopy> = {
  type: 'stopFileCopy',
  schema: () => z.strictObject({ node: z.string().check(z.minLength(1)), startedAt: z.optional(z.int()) }),
  query: (world, command) =>
    runChecks([
      () => checkNodeRunning(world, command.node),
      () =>
        rejectIf(listSelectedCopies(world, command).length === 0, 'file.noCopyRunning', {
          node: command.node,
        }),
    ]),
  execute(tx, command) {
    for (const job of listSelectedCopies(tx.world, command)) failJob(tx, job, 'cancelled');
  },
};
