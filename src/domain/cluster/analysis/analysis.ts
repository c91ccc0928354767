import { findNodeByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { isWindowsRunning } from '../../windows/computers.ts';
import { analyzeClusterNameAndMembership, analyzeConnectivity, analyzeNodeFeasibility } from './computers.ts';
import { analyzeHardwareCompatibility } from './hardware.ts';
import { analyzeNetworks } from './networks.ts';
import { analyzeStorage } from './storage.ts';
import { type AnalysisRequest, type AnalysisTask, assignAnalysisTaskIds } from './task.ts';

export { type DetectedNetwork, detectNetworks } from './networks.ts';
export { resolveQuorumChoice, suitableQuorumDisks } from './storage.ts';
export type {
  AnalysisCode,
  AnalysisParams,
  AnalysisRequest,
  AnalysisStatus,
  AnalysisTask,
} from './task.ts';

/**
 * Runs the checks on the Analyzing Configuration page of the New Server Cluster and Add Nodes wizards (U-21,
 * U-22). Computers that are not running get only the membership and connection checks.
 */
export function analyzeConfiguration(world: World, request: AnalysisRequest): readonly AnalysisTask[] {
  const tasks = [analyzeClusterNameAndMembership(world, request), analyzeConnectivity(world, request)];
  const runningNodes = request.nodes
    .map((name) => findNodeByName(world, name))
    .filter((node) => node !== undefined)
    .filter((node) => isWindowsRunning(world, node.id));
  if (runningNodes.length > 0) {
    const hardware = analyzeHardwareCompatibility(world, request, runningNodes);
    tasks.push(
      analyzeNodeFeasibility(world, request, runningNodes),
      ...(hardware === null ? [] : [hardware]),
      analyzeNetworks(world, request.kind, runningNodes),
      analyzeStorage(world, request, runningNodes),
    );
  }
  return assignAnalysisTaskIds(tasks);
}

/** Whether any check reported an error, which disables the wizard's Next button. */
export function hasAnalysisErrors(tasks: readonly AnalysisTask[]): boolean {
  return tasks.some((task) => task.status === 'error');
}
