import { assertDefined, rejectIf, runChecks, singleNameCommandSchema } from '../../../core/checks.ts';
import type { CommandSpec } from '../../../core/command-spec.ts';
import type { World } from '../../../core/world.ts';
import { checkNodeRunning, getNodeByName } from '../../../windows/commands/computer-checks.ts';
import { runningJobs } from '../../../windows/computers.ts';
import { failJob } from '../../../windows/failed-jobs.ts';

export interface StopDatabaseTool {
  readonly type: 'stopDatabaseTool';
  readonly node: string;
}

const findLatestTool = (world: World, node: string) =>
  runningJobs(world, getNodeByName(world, node)).findLast(({ jobKind }) => jobKind === 'databaseTool');

/** Ends the `eseutil` or `isinteg` process that was started last on a computer (F2-9). */
export const stopDatabaseTool: CommandSpec<StopDatabaseTool> = {
  type: 'stopDatabaseTool',
  schema: () => singleNameCommandSchema('node'),
  place: 'Command Prompt ▸ Ctrl+C',
  query: (world, { node }) =>
    runChecks([
      () => checkNodeRunning(world, node),
      () => rejectIf(findLatestTool(world, node) === undefined, 'database.noToolRunning', { node }),
    ]),
  execute: (tx, { node }) => failJob(tx, assertDefined(findLatestTool(tx.world, node)), 'cancelled'),
};
