import { chartStatePath, getTopLevelState, resourceChartId } from './charts.ts';
import type { ResourceId } from './ids.ts';
import type { World } from './world.ts';

/** Resource states as shown in Cluster Administrator. */
export type ResourceState = 'Online' | 'Offline' | 'Failed' | 'Online Pending' | 'Offline Pending';

const resourceStates: Readonly<Record<string, ResourceState>> = {
  online: 'Online',
  offline: 'Offline',
  failed: 'Failed',
  onlinePending: 'Online Pending',
  offlinePending: 'Offline Pending',
};

/** Converts a statechart path to the resource state shown in Cluster Administrator. */
export function resourceStateFromStatePath(path: string): ResourceState {
  return resourceStates[getTopLevelState(path)] ?? 'Offline';
}

/** Returns the resource state shown in Cluster Administrator. */
export function resourceState(world: World, resource: ResourceId): ResourceState {
  return resourceStateFromStatePath(chartStatePath(world, resourceChartId(resource)));
}
