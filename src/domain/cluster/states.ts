import { chartStatePath, clusterServiceChartId, groupChartId } from '../core/charts.ts';
import type { GroupId, NodeId, ResourceId } from '../core/ids.ts';
import { resourceState } from '../core/resource-state.ts';
import { memoizeByText } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { isWaitingForQuorum } from './dynamic-quorum/state.ts';
import { listGroupResources } from './resources/resources.ts';
import type { Group, Resource } from './world.ts';

// Windows also reads resource states, because a node has a cluster disk or address only while it is online.
export * from '../core/resource-state.ts';

/** Node states as shown in Cluster Administrator (N-1 to N-5). */
export type NodeState = 'Up' | 'Down' | 'Paused' | 'Joining' | 'Unknown';

/** Group states as shown in Cluster Administrator (G-1 to G-5). */
export type GroupState = 'Online' | 'Offline' | 'Failed' | 'Partially Online' | 'Pending';

/** Network states as shown in Cluster Administrator (W-7 to W-10). */
export type NetworkState = 'Up' | 'Down' | 'Partitioned' | 'Unavailable';

/** Network interface states as shown in Cluster Administrator (W-12 to W-15). */
export type InterfaceState = 'Up' | 'Failed' | 'Unreachable' | 'Unavailable';

/**
 * Returns the node state that the cluster reports. A failed node stays Up until a regroup removes it (W-6).
 */
export function nodeState(world: World, node: NodeId): NodeState {
  const agreed = (world.charts.membership?.context.members ?? []) as readonly NodeId[];
  if (agreed.includes(node)) return world.entities.node[node]?.paused === true ? 'Paused' : 'Up';
  const isJoining = chartStatePath(world, clusterServiceChartId(node)) === 'joining';
  return isJoining || isWaitingForQuorum(world, node) ? 'Joining' : 'Down';
}

/**
 * Whether the node's Cluster service is running as a member, regardless of the state that the cluster
 * reports.
 */
export function isRunningAsClusterMember(world: World, node: NodeId): boolean {
  const path = chartStatePath(world, clusterServiceChartId(node));
  return path === 'up' || path === 'paused' || path === 'hung' || path === 'stopping';
}

/** Whether the node's Cluster service has stopped responding. Its network driver still sends heartbeats (N-34). */
export const isClusterServiceHung = (world: World, node: NodeId): boolean =>
  chartStatePath(world, clusterServiceChartId(node)) === 'hung';

export const resourceIdFromChartId = memoizeByText((chart) => chart.slice('resource:'.length) as ResourceId);

/** Lists the resources whose statechart the transaction has changed. */
export function listSteppedResources(tx: Tx): readonly Resource[] {
  const { resource } = tx.world.entities;
  return [...tx.chartsThatRan('resource')]
    .map((chart) => resource[resourceIdFromChartId(chart)])
    .filter((row) => row !== undefined);
}

/**
 * Derives a group's state from its resources. The precedence is Failed, Pending, Online, Partially Online,
 * Offline (G-1 to G-6, G-9).
 */
export function groupState(world: World, group: Group): GroupState {
  const states = listGroupResources(world, group).map((resource) => resourceState(world, resource.id));
  if (states.includes('Failed')) return 'Failed';
  if (states.includes('Online Pending') || states.includes('Offline Pending')) return 'Pending';
  if (states.length > 0 && states.every((state) => state === 'Online')) return 'Online';
  return states.includes('Online') ? 'Partially Online' : 'Offline';
}

/** Whether the resource is Offline or Failed, which are the states in which it can be reconfigured. */
export const isResourceStopped = (world: World, id: ResourceId): boolean =>
  ['Offline', 'Failed'].includes(resourceState(world, id));

export const isResourcePending = (world: World, id: ResourceId): boolean =>
  resourceState(world, id).endsWith('Pending');

/** Whether the group is being moved, brought online or taken offline. */
export function isGroupBusy(world: World, group: GroupId): boolean {
  return chartStatePath(world, groupChartId(group)) !== 'idle';
}

/**
 * Whether the group is going offline or moving to another node. Its resources cannot start in the meantime.
 */
export function isGroupStopping(world: World, group: GroupId): boolean {
  return ['movingOff', 'goingOffline', 'givingUp'].includes(chartStatePath(world, groupChartId(group)));
}
