import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../../core/checks.ts';
import type { CommandSpec } from '../../../core/command-spec.ts';
import type { World } from '../../../core/world.ts';
import { checkNodeRunning, getNodeByName } from '../../../windows/commands/computer-checks.ts';
import { runningJobs } from '../../../windows/computers.ts';
import { failJob } from '../../../windows/failed-jobs.ts';
import { getToolProgram } from '../database-tools.ts';

export interface StopDatabaseTool {
  readonly type: 'stopDatabaseTool';
  readonly node: string;
  readonly program?: 'eseutil' | 'isinteg';
}

const findLatestTool = (world: World, { node, program }: StopDatabaseTool) =>
  runningJobs(world, getNodeByName(world, node)).findLast(
    (job) =>
      job.jobKind === 'databaseTool' &&
      (program === undefined || getToolProgram(job.payload.tool) === program),
  );

/** Ends the `eseutil` or `isinteg` process that was started last on a computer (F2-9). */
export const stopDatabaseTool: CommandSpec<StopDatabaseTool> = {
  type: 'stopDatabaseTool',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      program: z.optional(z.enum(['eseutil', 'isinteg'])),
    }),
  query: (world, command) =>
    runChecks([
      () => checkNodeRunning(world, command.node),
      () =>
        rejectIf(findLatestTool(world, command) === undefined, 'database.noToolRunning', {
          node: command.node,
        }),
    ]),
  execute: (tx, command) => failJob(tx, assertDefined(findLatestTool(tx.world, command)), 'cancelled'),
};
