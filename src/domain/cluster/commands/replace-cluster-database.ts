import { z } from 'zod/mini';
import { chartStatePath, clusterServiceChartId } from '../../core/charts.ts';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';
import type { ComputerNode } from '../../windows/world.ts';
import { checkNodeIsMember } from './cluster-checks.ts';

const contents = ['intact', 'damaged', 'missing'] as const;

/** Overwrites or deletes CLUSDB. A checkpoint file and a copy of a working CLUSDB are both `intact`. */
export interface ReplaceClusterDatabase {
  readonly type: 'replaceClusterDatabase';
  readonly node: string;
  readonly contents: (typeof contents)[number];
}

/** Whether the Cluster service has loaded CLUSDB as a registry hive, which locks the file. */
export const isClusterDatabaseLoaded = (world: World, { id }: ComputerNode): boolean =>
  !['', 'stopped', 'waitingForRestart'].includes(chartStatePath(world, clusterServiceChartId(id)));

/** Replaces a node's copy of the cluster database. An outdated copy is updated when the node joins. */
export const replaceClusterDatabase: CommandSpec<ReplaceClusterDatabase> = {
  type: 'replaceClusterDatabase',
  schema: () => z.strictObject({ node: z.string().check(z.minLength(1)), contents: z.enum(contents) }),
  prompt: 'copy <checkpoint file> C:\\WINDOWS\\Cluster\\CLUSDB',
  query: (world, { node }) =>
    runChecks([
      () => checkNodeRunning(world, node),
      () => checkNodeIsMember(world, node),
      () =>
        rejectIf(getNodeByName(world, node).lacksConfiguration === true, 'node.lacksConfiguration', { node }),
      () =>
        rejectIf(isClusterDatabaseLoaded(world, getNodeByName(world, node)), 'node.databaseInUse', { node }),
    ]),
  execute(tx, command) {
    const clusterDatabase = command.contents === 'intact' ? undefined : command.contents;
    tx.patch('node', getNodeByName(tx.world, command.node).id, { clusterDatabase });
  },
};
