import { nodeNamed } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { isRunning } from '../../windows/computers.ts';
import { establishTask, existingClusterTask, feasibilityTask } from './computers.ts';
import { hardwareTask } from './hardware.ts';
import { networksTask } from './networks.ts';
import { storageTask } from './storage.ts';
import { type AnalysisRequest, type AnalysisTask, withPaths } from './task.ts';

export { type DetectedNetwork, detectedNetworks } from './networks.ts';
export { defaultQuorumDisk, proposedQuorum, suitableQuorumDisks } from './storage.ts';
export {
  type AnalysisCode,
  type AnalysisParams,
  type AnalysisRequest,
  type AnalysisStatus,
  type AnalysisTask,
  analysisCodes,
} from './task.ts';

/**
 * Runs the checks on the Analyzing Configuration page of the New Server Cluster and Add Nodes wizards (U-21,
 * U-22). Computers that are not running get only the membership and connection checks.
 */
export function analyseConfiguration(world: World, request: AnalysisRequest): readonly AnalysisTask[] {
  const tasks = [existingClusterTask(world, request), establishTask(world, request)];
  const answering = request.nodes
    .map((name) => nodeNamed(world, name))
    .filter((node) => node !== undefined)
    .filter((node) => isRunning(world, node.id));
  if (answering.length > 0) {
    const hardware = hardwareTask(world, request, answering);
    tasks.push(
      feasibilityTask(world, request, answering),
      ...(hardware === null ? [] : [hardware]),
      networksTask(world, request.kind, answering),
      storageTask(world, request, answering),
    );
  }
  return withPaths(tasks);
}

/** Whether any check reported an error, which disables the wizard's Next button. */
export function analysisBlocks(tasks: readonly AnalysisTask[]): boolean {
  return tasks.some((task) => task.status === 'error');
}
